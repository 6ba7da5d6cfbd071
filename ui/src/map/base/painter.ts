import type L from 'leaflet';
import { PMTiles, TileType } from 'pmtiles';
import type { BaseMapInfo } from '../../lib/api/api';
import type { Labels } from '../labels';
import type { Palette } from '../palette';
import { writeNames } from './names';
import { decode, paintPicture, paintTile, pictureOf, type Tile } from './tile';

/** Reads a byte range of the map's file. */
export type Read = (from: number, length: number) => Promise<ArrayBuffer>;

/** A part of the map, painted for one zoom. */
interface Cell {
  zoom: number;
  /** The side and position, in pixels of the map at that zoom. */
  side: number;
  x: number;
  y: number;
  canvas: HTMLCanvasElement;
}

type Content = Tile | HTMLImageElement;

/** The limit of painted pixels, 4 bytes each: a video wall needs 12 million. */
const maxPixels = 16e6;
/** How many decoded tiles are kept for other zooms. */
const maxTiles = 64;
/** The highest pixel ratio painted: beyond it nobody sees a difference, and old phones slow down. */
const finest = 2;
/** How long painting may take in one frame, in ms, so that dragging stays smooth. */
const frameTime = 8;
/** How soon a tile that failed to load is requested again, in ms. */
const again = 15_000;

/**
 * BasePainter draws the base map below everything else. Each square is painted once for a zoom and then copied, so that
 * people moving above it cause no repaint.
 */
export class BasePainter {
  readonly #cells = new Map<string, Cell>();
  readonly #tiles = new Map<string, Content | 'asked' | 'none'>();
  #archive: PMTiles;
  #theme = '';
  #frame = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly info: BaseMapInfo,
    private readonly read: Read,
    /** Called when there is more to draw. */
    private readonly changed: () => void,
  ) {
    this.#archive = this.#open();
  }

  close(): void {
    cancelAnimationFrame(this.#frame);
    clearTimeout(this.#timer);
    this.#cells.clear();
    this.#tiles.clear();
  }

  draw(c: CanvasRenderingContext2D, map: L.Map, size: L.Point, palette: Palette): void {
    // The theme has changed, and with it the colours.
    if (this.#theme !== palette.background) this.#cells.clear();
    this.#theme = palette.background;
    const zoom = map.getZoom();
    const { squares, side, level } = this.#seen(map, size);
    const missing = squares.filter(([x, y]) => !this.#cells.has(`${zoom}/${x}/${y}`));
    const corner = cornerOf(map);
    const put = (cell: Cell): void => {
      const scale = 2 ** (zoom - cell.zoom);
      const edge = (at: number, from: number): number => Math.round(at * scale - from);
      const [left, top] = [edge(cell.x, corner.x), edge(cell.y, corner.y)];
      c.drawImage(cell.canvas, left, top, edge(cell.x + cell.side, corner.x) - left, edge(cell.y + cell.side, corner.y) - top);
    };
    // Until a square is painted, show it scaled from another zoom.
    if (missing.length) for (const cell of this.#cells.values()) if (cell.zoom !== zoom) put(cell);
    for (const [x, y] of squares) {
      const key = `${zoom}/${x}/${y}`;
      const cell = this.#cells.get(key);
      if (!cell) continue;
      put(cell);
      this.#cells.delete(key);
      this.#cells.set(key, cell);
    }
    this.#forget(squares.length);
    cancelAnimationFrame(this.#frame);
    const ready = missing.filter(([x, y]) => this.#content(level, x, y) !== 'asked');
    if (ready.length) this.#frame = requestAnimationFrame(() => this.#paintSome(zoom, level, side, ready, palette));
  }

  /** Adds the labels of the visible tiles, except names that the county's own layer shows. */
  name(map: L.Map, size: L.Point, labels: Labels, known: Set<string>): void {
    const { squares, level } = this.#seen(map, size);
    const keys = [...new Set(squares.map(([x, y]) => this.#key(level, x, y)))];
    const tiles = keys.flatMap((key) => {
      const tile = this.#tiles.get(key);
      return isTile(tile) ? [{ key, names: tile.names }] : [];
    });
    writeNames(map, tiles, labels, known);
  }

  #open(): PMTiles {
    const { info, read } = this;
    return new PMTiles({ getKey: () => info.id, getBytes: async (offset, length) => ({ data: await read(offset, length) }) });
  }

  /** The squares that cover the view (about 512 pixels, or 256 for raster tiles), and the zoom of their tiles. */
  #seen(map: L.Map, size: L.Point): { squares: [number, number][]; side: number; level: number } {
    const zoom = map.getZoom();
    const level = Math.max(this.info.min_zoom, Math.round(zoom) - (this.info.type === 'raster' ? 0 : 1));
    const side = 256 * 2 ** (zoom - level);
    const corner = cornerOf(map);
    const squares: [number, number][] = [];
    for (let y = Math.floor(corner.y / side); y * side < corner.y + size.y; y++)
      for (let x = Math.floor(corner.x / side); x * side < corner.x + size.x; x++) squares.push([x, y]);
    return { squares, side, level };
  }

  /** The tile of a square. Beyond the file's highest zoom several squares share a tile. */
  #key(level: number, x: number, y: number): string {
    const over = Math.max(0, level - this.info.max_zoom);
    return `${level - over}/${x >> over}/${y >> over}`;
  }

  /** The content of a square's tile; requested if it is not loaded. */
  #content(level: number, x: number, y: number): Content | 'asked' | 'none' {
    const key = this.#key(level, x, y);
    const known = this.#tiles.get(key);
    if (known) {
      this.#tiles.delete(key);
      this.#tiles.set(key, known);
      return known;
    }
    this.#tiles.set(key, 'asked');
    this.#fetch(key).then(
      (content) => {
        this.#tiles.set(key, content);
        this.changed();
      },
      () => {
        // The archive caches a failed directory read, so it is opened again.
        this.#archive = this.#open();
        clearTimeout(this.#timer);
        this.#timer = setTimeout(() => {
          for (const [k, t] of this.#tiles) if (t === 'asked') this.#tiles.delete(k);
          this.changed();
        }, again);
      },
    );
    return 'asked';
  }

  async #fetch(key: string): Promise<Content | 'none'> {
    const [z = 0, x = 0, y = 0] = key.split('/').map(Number);
    const tile = await this.#archive.getZxy(z, x, y);
    if (!tile) return 'none';
    const { tileType } = await this.#archive.getHeader();
    return tileType === TileType.Mvt ? decode(tile.data) : pictureOf(tile.data);
  }

  /** Paints as many squares as fit into a frame, and at least one. */
  #paintSome(zoom: number, level: number, side: number, squares: [number, number][], palette: Palette): void {
    const start = performance.now();
    for (const square of squares) {
      this.#paint(zoom, level, side, square, palette);
      if (performance.now() - start > frameTime) break;
    }
    this.changed();
  }

  #paint(zoom: number, level: number, side: number, [x, y]: [number, number], palette: Palette): void {
    const content = this.#content(level, x, y);
    if (content === 'asked') return;
    const ratio = Math.min(finest, window.devicePixelRatio || 1);
    const canvas = document.createElement('canvas');
    canvas.width = canvas.height = content === 'none' ? 1 : Math.round(side * ratio);
    const c = canvas.getContext('2d', { alpha: false });
    if (!c) return;
    c.fillStyle = palette.background;
    c.fillRect(0, 0, canvas.width, canvas.width);
    const shared = 2 ** Math.max(0, level - this.info.max_zoom);
    const [left, top] = [x % shared, y % shared];
    const wide = canvas.width;
    if (isTile(content)) paintTile(c, content, [-left * wide, -top * wide, shared * wide], zoom, ratio, palette);
    else if (content !== 'none') paintPicture(c, content, [left, top, 1].map((n) => (n * content.width) / shared) as [number, number, number], wide, palette);
    this.#cells.set(`${zoom}/${x}/${y}`, { zoom, side, x: x * side, y: y * side, canvas });
  }

  /** Evicts the least recently used squares and tiles. */
  #forget(seen: number): void {
    let pixels = 0;
    for (const { canvas } of this.#cells.values()) pixels += canvas.width * canvas.height;
    let spare = this.#cells.size - seen;
    for (const [key, { canvas }] of this.#cells) {
      if (pixels <= maxPixels || spare-- <= 0) break;
      pixels -= canvas.width * canvas.height;
      this.#cells.delete(key);
    }
    for (const key of this.#tiles.keys()) {
      if (this.#tiles.size <= maxTiles) break;
      this.#tiles.delete(key);
    }
  }
}

const isTile = (content: Content | string | undefined): content is Tile => typeof content === 'object' && 'paths' in content;

/** The upper left corner of the view, in pixels of the map's zoom. */
const cornerOf = (map: L.Map): L.Point => map.getPixelBounds().min as L.Point;
