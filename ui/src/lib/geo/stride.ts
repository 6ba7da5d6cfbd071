import type { Point } from '../api/api';
import type { Fix } from './fix';
import { distance } from './geo';

/** A position that is less exact than this would often mark the wrong square, in metres. */
const vaguest = 30;
/** A shorter move may be the drift of a phone that lies still, and a longer one is a gap in the positions, in metres. */
const [shortest, longest] = [10, 50];
/** Whoever is faster than a runner does not search, in metres a second. */
const fastest = 4.5;
/** The distance between the points of a step, in metres. */
const spacing = 5;

/** Whether a position is the device's own, and exact enough to mark ground. */
export const marksGround = (fix: Fix | undefined): boolean => fix !== undefined && !fix.by_hand && (fix.accuracy ?? 0) <= vaguest;

/** Stride finds the ground that somebody walks. It remembers one position, in memory. */
export class Stride {
  #last: { point: Point; time: number } | undefined;

  /** Takes the next position and its time in ms, and returns points on the ground that was walked to reach it. */
  to(point: Point, time: number): Point[] {
    const last = this.#last;
    const metres = last ? distance(last.point, point) : Infinity;
    if (metres < shortest) return [];
    this.#last = { point, time };
    if (!last || metres > longest || metres > (fastest * (time - last.time)) / 1000) return [];
    const { lon, lat } = last.point;
    const n = Math.ceil(metres / spacing);
    return Array.from({ length: n + 1 }, (_, k) => ({ lon: lon + ((point.lon - lon) * k) / n, lat: lat + ((point.lat - lat) * k) / n }));
  }

  /** The next position is not joined to the last. */
  interrupt(): void {
    this.#last = undefined;
  }
}
