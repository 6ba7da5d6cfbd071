import type { Point } from '../api/api';

// Ground is a set of squares of a fixed grid, the same as in node/internal/incident/searchgrid. A square is 1/4000 of a degree each
// way, and 8 by 8 squares are a block. Columns and rows count from 180° west and 90° south.
const perDegree = 4000;
const blocksPerRow = (360 * perDegree) / 8;
const metresPerDegree = 111_195;

/** Blocks by number. Each has a byte for each row from the south, with the west in the lowest bit. Never changed in place. */
export type Ground = ReadonlyMap<number, readonly number[]>;

export const noGround: Ground = new Map();

/** The column and row of a point, with fractions. */
export const gridOf = (p: Point): [column: number, row: number] => [(p.lon + 180) * perDegree, (p.lat + 90) * perDegree];

export const pointAt = (column: number, row: number): Point => ({ lon: column / perDegree - 180, lat: row / perDegree - 90 });

/** The column and row of a block's south-west square. */
export const cornerOf = (block: number): [column: number, row: number] => [(block % blocksPerRow) * 8, Math.floor(block / blocksPerRow) * 8];

/** The squares in which the points lie. */
export function groundAt(points: Point[]): Ground {
  const ground = new Map<number, number[]>();
  for (const p of points) {
    const [x, y] = gridOf(p);
    const block = (y >> 3) * blocksPerRow + (x >> 3);
    const rows = ground.get(block) ?? Array<number>(8).fill(0);
    rows[y & 7] = (rows[y & 7] ?? 0) | (1 << (x & 7));
    ground.set(block, rows);
  }
  return ground;
}

/** The squares of a that b lacks. */
export function without(a: Ground, b: Ground): Ground {
  const rest = new Map<number, number[]>();
  for (const [block, rows] of a) {
    const left = rows.map((bits, k) => bits & ~(b.get(block)?.[k] ?? 0));
    if (left.some(Boolean)) rest.set(block, left);
  }
  return rest;
}

/** The squares of both; a itself if b adds nothing. */
export function united(a: Ground, b: Ground): Ground {
  const added = without(b, a);
  if (added.size === 0) return a;
  const both = new Map(a);
  for (const [block, rows] of added) both.set(block, rows.map((bits, k) => bits | (a.get(block)?.[k] ?? 0)));
  return both;
}

/** In square metres. */
export function areaOf(ground: Ground): number {
  let area = 0;
  for (const [block, rows] of ground) {
    const square = (metresPerDegree / perDegree) ** 2 * Math.cos((pointAt(...cornerOf(block)).lat * Math.PI) / 180);
    for (const bits of rows) for (let left = bits; left; left &= left - 1) area += square;
  }
  return area;
}

/** The form of the API. It is sorted by place, and says nothing of the order in which ground was walked. */
export function encode(ground: Ground): string {
  let text = '';
  let before = 0;
  for (const [block, rows] of [...ground].sort(([a], [b]) => a - b)) {
    let step = block - before; // may exceed 32 bits
    for (; step >= 128; step = Math.floor(step / 128)) text += String.fromCharCode(128 + (step % 128));
    text += String.fromCharCode(step, ...rows);
    before = block;
  }
  return btoa(text);
}

export function decode(encoded: string): Ground {
  const bytes = Array.from(atob(encoded), (c) => c.charCodeAt(0));
  const ground = new Map<number, number[]>();
  let [block, weight] = [0, 1];
  for (let k = 0; k + 8 < bytes.length; k++) {
    const byte = bytes[k] ?? 0;
    block += (byte % 128) * weight;
    weight = byte < 128 ? 1 : weight * 128;
    if (byte >= 128) continue;
    ground.set(block, bytes.slice(k + 1, k + 9));
    k += 8;
  }
  return ground;
}
