import L from 'leaflet';
import type { Point, Shown } from '../lib/api/api';
import type { Datum } from '../lib/geo/datum';
import type { Labels } from './labels';
import type { Palette } from './palette';

/** What one page draws on the county's map. */
export interface Overlay {
  places: Point[];
  /** Reads the state that draw shows, so that a change of it redraws the map without moving it. */
  shows?: () => unknown;
  /** It draws and names the villages itself, so the map leaves out their circles and boxes. */
  ownVillages?: boolean;
  /** Is told of a tap first; true if the tap means nothing else. */
  tap?: (at: Point) => boolean;
  draw: (c: CanvasRenderingContext2D, map: L.Map, datum: Datum, palette: Palette, labels: Labels) => void;
}

/** Draws something that belongs to the selected incident. */
export type IncidentLayer = (c: CanvasRenderingContext2D, map: L.Map, i: Shown, datum: Datum, palette: Palette, labels: Labels) => void;

/** Draws a layer in pixels of the map. */
export type Draw = (c: CanvasRenderingContext2D, map: L.Map, size: L.Point) => void;

/** A Leaflet layer with one canvas over the whole map, redrawn whenever the map or its data change. */
export class CanvasLayer extends L.Layer {
  #canvas: HTMLCanvasElement | undefined;
  #frame = 0;
  #paintedAt = 0;

  constructor(
    private readonly draw: Draw,
    private readonly pane: string,
    /** While the map is dragged the canvas moves with it, and is drawn anew only after so many ms. */
    private readonly pause = 0,
  ) {
    super();
  }

  override onAdd(map: L.Map): this {
    const canvas = L.DomUtil.create('canvas', 'leaflet-layer');
    canvas.setAttribute('aria-hidden', 'true');
    this.#canvas = canvas;
    map.getPane(this.pane)?.appendChild(canvas);
    map.on('moveend zoom viewreset resize', this.redraw, this).on('move', this.#moved);
    this.redraw();
    return this;
  }

  override onRemove(map: L.Map): this {
    map.off('moveend zoom viewreset resize', this.redraw, this).off('move', this.#moved);
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    this.#canvas?.remove();
    this.#canvas = undefined;
    return this;
  }

  /** Redraws in the next frame, once for any number of calls. Further calls must not postpone it. */
  redraw(): void {
    this.#frame ||= requestAnimationFrame(() => this.#paint());
  }

  readonly #moved = (): void => {
    if (performance.now() - this.#paintedAt >= this.pause) this.redraw();
  };

  #paint(): void {
    this.#frame = 0;
    const map = this._map as L.Map | undefined;
    const canvas = this.#canvas;
    const c = canvas?.getContext('2d');
    if (!map || !canvas || !c) return;
    const size = map.getSize();
    // The page may be scaled, for example on a video wall; the canvas follows, so that the map stays sharp.
    const box = map.getContainer();
    const ratio = (window.devicePixelRatio || 1) * (box.getBoundingClientRect().width / box.offsetWidth || 1);
    canvas.width = size.x * ratio;
    canvas.height = size.y * ratio;
    canvas.style.width = `${size.x}px`;
    canvas.style.height = `${size.y}px`;
    L.DomUtil.setPosition(canvas, map.containerPointToLayerPoint([0, 0]));
    c.scale(ratio, ratio);
    this.draw(c, map, size);
    this.#paintedAt = performance.now();
  }
}
