import type L from 'leaflet';
import type { Palette } from './palette';

/** A possible position of a label: its anchor, its alignment, and how many lines below the anchor it stands. */
export type Spot = [x: number, y: number, align: CanvasTextAlign, lines?: number];

/** The cell size of the grid that records occupied space, in pixels. */
const cell = 6;

/** Positions around a mark of radius r: below, above, right, left. */
export const around = (p: L.Point, r: number): Spot[] => [
  [p.x, p.y + r + 4, 'center', 1],
  [p.x, p.y - r - 8, 'center'],
  [p.x + r + 4, p.y, 'left', 1 / 3],
  [p.x - r - 4, p.y, 'right', 1 / 3],
];

/** Positions on the edge of a circle of radius r that are well within a view, clockwise from the top. */
export function onCircle(p: L.Point, r: number, view: L.Point): Spot[] {
  const all = Array.from({ length: 36 }, (_, k): Spot => [p.x + r * Math.sin((k * Math.PI) / 18), p.y - r * Math.cos((k * Math.PI) / 18) - 5, 'center']);
  return all.filter(([x, y]) => x > 70 && x < view.x - 70 && y > 20 && y < view.y - 30);
}

interface Words {
  words: string;
  spots: Spot[];
  strong: boolean;
  colour?: string | undefined;
  /** For a label along a line: its direction in radians. */
  angle?: number;
}

/**
 * Labels places the labels of one drawing. A label that would cover a mark or an earlier label moves to its next
 * position, or is left out.
 */
export class Labels {
  readonly #wide: number;
  readonly #high: number;
  readonly #taken: Uint8Array;
  readonly #words: Words[] = [];

  constructor(size: L.Point) {
    this.#wide = Math.ceil(size.x / cell);
    this.#high = Math.ceil(size.y / cell);
    this.#taken = new Uint8Array(this.#wide * this.#high);
  }

  /** Keeps labels off a mark. */
  keep(p: L.Point, r: number): void {
    this.#each(p.x - r, p.y - r, 2 * r, 2 * r, (k) => (this.#taken[k] = 1));
  }

  /** Keeps labels from under the elements that lie over the map. */
  avoid(map: Element, covers: NodeListOf<Element>): void {
    const { x, y } = map.getBoundingClientRect();
    covers.forEach((cover) => {
      const r = cover.getBoundingClientRect();
      this.#each(r.x - x, r.y - y, r.width, r.height, (k) => (this.#taken[k] = 1));
    });
  }

  /** Adds a label with its possible positions. Add the important ones first. */
  add(words: string, spots: Spot[], strong = false, colour?: string): void {
    this.#words.push({ words, spots, strong, colour });
  }

  /** Adds a label along a line, centred on a point. */
  along(words: string, p: { x: number; y: number }, angle: number): void {
    this.#words.push({ words, spots: [[p.x, p.y, 'center']], strong: false, angle });
  }

  /** Reserves the space of the labels added so far without drawing them, because another layer does. */
  reserve(c: CanvasRenderingContext2D, palette: Palette): void {
    this.#place(c, palette, () => undefined);
    this.#words.length = 0;
  }

  /** Draws the labels. Call it after every mark has been added. */
  write(c: CanvasRenderingContext2D, palette: Palette): void {
    c.lineWidth = 3.5;
    c.lineJoin = 'round';
    c.strokeStyle = palette.background;
    this.#place(c, palette, ({ words, strong, colour }, x, y) => {
      // The outline in the background colour keeps lines below from crossing out the text.
      c.strokeText(words, x, y);
      c.fillStyle = colour ?? (strong ? palette.text : palette.ink);
      c.fillText(words, x, y);
    });
  }

  #place(c: CanvasRenderingContext2D, palette: Palette, put: (w: Words, x: number, y: number) => void): void {
    c.textAlign = 'left';
    for (const w of this.#words) {
      c.font = `${w.strong ? '700 ' : ''}${palette.size}px ${palette.font}`;
      const wide = c.measureText(w.words).width;
      if (w.angle === undefined) this.#level(w, wide, palette.size, put);
      else this.#turned(c, w, w.angle, wide, palette.size, put);
    }
  }

  #level(w: Words, wide: number, size: number, put: (w: Words, x: number, y: number) => void): void {
    for (const [x, anchor, align, lines = 0] of w.spots) {
      const y = anchor + lines * size;
      const left = align === 'center' ? x - wide / 2 : align === 'right' ? x - wide : x;
      if (!this.#free(left, y - size, wide, size * 1.2)) continue;
      this.#each(left, y - size, wide, size * 1.2, (k) => (this.#taken[k] = 1));
      put(w, left, y);
      break;
    }
  }

  /** A label along a line occupies the grid cells on that line. */
  #turned(c: CanvasRenderingContext2D, w: Words, angle: number, wide: number, size: number, put: (w: Words, x: number, y: number) => void): void {
    const [x, y] = w.spots[0] ?? [0, 0];
    const squares: [number, number][] = [];
    for (let far = (size - wide) / 2; far <= (wide - size) / 2 + 1; far += size / 2) squares.push([x + far * Math.cos(angle) - size / 2, y + far * Math.sin(angle) - size / 2]);
    if (!squares.every(([left, top]) => this.#free(left, top, size, size))) return;
    for (const [left, top] of squares) this.#each(left, top, size, size, (k) => (this.#taken[k] = 1));
    c.save();
    c.translate(x, y);
    c.rotate(angle);
    put(w, -wide / 2, size * 0.36);
    c.restore();
  }

  #free(x: number, y: number, wide: number, high: number): boolean {
    if (x < 0 || y < 0 || x + wide > this.#wide * cell || y + high > this.#high * cell) return false;
    let free = true;
    this.#each(x, y, wide, high, (k) => (free &&= !this.#taken[k]));
    return free;
  }

  #each(x: number, y: number, wide: number, high: number, visit: (k: number) => void): void {
    for (let row = Math.max(0, Math.floor(y / cell)); row <= Math.min(this.#high - 1, Math.floor((y + high) / cell)); row++)
      for (let col = Math.max(0, Math.floor(x / cell)); col <= Math.min(this.#wide - 1, Math.floor((x + wide) / cell)); col++)
        visit(row * this.#wide + col);
  }
}
