import type { Chase, Shown } from '../api/api';

type Mark = NonNullable<Chase['marks']>[number];

/** The ring's radius at an instant (ms), in metres. It grows as alerts/chase.go defines. */
export function radiusOf(c: Chase, now: number): number {
  return c.radius + (c.speed * Math.max(0, now - Date.parse(c.at))) / 1000;
}

/** The remaining radius of a searched place at an instant, in metres: it shrinks at the ring's speed. */
export function holeOf(c: Chase, m: Mark, now: number): number {
  if (m.seen || !m.since) return 0;
  return Math.max(0, (m.radius ?? 0) - (c.speed * Math.max(0, now - Date.parse(m.at))) / 1000);
}

/** Whether a sighting was struck out as a mistake. */
export function isStruck(i: Pick<Shown, 'chase' | 'timeline'>, clue: string): boolean {
  if (i.chase) return i.chase.struck?.includes(clue) ?? false;
  // A closed incident has no chase.
  const last = i.timeline?.filter((l) => l.kind === 'struck_out' && l.verdict === 'accepted' && l.body?.['clue'] === clue).pop();
  return last !== undefined && !last.body?.['undo'];
}

/** Clues that are too far away for their time. */
export function doubtfulOf(c: Chase | undefined): string[] {
  return (c?.marks ?? []).filter((m) => m.doubtful).map((m) => m.event);
}
