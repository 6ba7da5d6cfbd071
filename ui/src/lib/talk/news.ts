import type { Shown } from '../api/api';
import { lastOf } from '../browser/last';
import { realFirst } from '../incident/drills';
import { isCommitted, participationOf } from '../incident/participation';
import type { Attention } from './channel.svelte';
import { dangerNote } from './redbutton';

// What a device, a telephone or a kiosk adds to its alarm after raising it.

export type Addition = NonNullable<Shown['news']>[number];

/** An incident's additions sound at most once in so many ms. */
export const soundsEvery = 60_000;

export const wordsOf = (a: Addition): string => (a.body as { words?: string }).words ?? '';

/** The additions to list, the newest first. "In danger" after a red button has a notice of its own. */
export const additionsOf = (i: Shown | undefined): Addition[] => (i?.news ?? []).filter((a) => wordsOf(a) !== dangerNote).reverse();

export function latestWords(i: Shown | undefined): string | undefined {
  const latest = lastOf(i?.news);
  return latest && wordsOf(latest);
}

const latestAt = (i: Shown): string => lastOf(i.news)?.at ?? '';

/** Drills last, then by grade, then the latest addition first. */
export const byNews = (a: Shown, b: Shown): number => realFirst(a, b) || a.grade - b.grade || latestAt(b).localeCompare(latestAt(a));

/** The incidents whose additions call for a person's attention: all at a desk, and on a phone those that he goes to. */
export function withNews(all: Iterable<Shown>, me: string | undefined, atDesk: boolean): Shown[] {
  return [...all].filter((i) => i.news?.length && (atDesk || isCommitted(participationOf(i, me))));
}

/** Decides when additions sound. What comes within a minute of a tone sounds when the minute is over, if it is still unread. */
export class NewsTones {
  readonly #last = new Map<string, number>();

  /** Whether to sound now; now is by a monotonic clock, in ms. */
  due(incidents: Shown[], attention: Attention, now: number): boolean {
    for (const [id, at] of this.#last) if (now - at >= soundsEvery) this.#last.delete(id);
    const sounding = incidents.filter((i) => !this.#last.has(i.id) && attention.toSound(attention.unread(i.news ?? [])).length);
    for (const i of sounding) this.#last.set(i.id, now);
    return sounding.length > 0;
  }
}
