import type { Line, Shown } from './api';

// Of a long timeline or thread an incident has the newest part; `earlier` stands for the pages before it.

/** As alerts.PageLines. */
export const pageLines = 20;

export const pagedLists = ['timeline', 'thread'] as const;
export type PagedList = (typeof pagedLists)[number];

/** The digests of the pages that an incident lacks, the oldest first. */
export const digestsOf = (i: Shown | undefined, list: PagedList): string[] => i?.earlier?.[list] ?? [];

/** The timeline to draw conclusions from: of its earlier pages it has the lines that explain the incident's state. */
export const factsOf = (i: Shown): Line[] => [...(i.earlier?.facts ?? []), ...(i.timeline ?? [])];

/** How many lines the whole timeline has. */
export const lineCount = (i: Shown): number => digestsOf(i, 'timeline').length * pageLines + (i.timeline?.length ?? 0);
