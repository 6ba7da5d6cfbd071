import type { Phrase, Phrases } from '../../lib/api/api';
import { say } from '../../words/words.svelte';

// The phrases that loudspeakers and calls say, as the admin's page lists them.

/** The headings of the list, in their order. */
export const groups = ['needed', 'optional', 'category', 'closing', 'place'] as const;

export function groupOf(p: Phrase): (typeof groups)[number] {
  if (!p.word) return p.part;
  return p.needed ? 'needed' : 'optional';
}

/** What loudspeakers say, or what a telephone line says. A county without a line is never asked for the rest. */
export function scriptOf(list: Phrases, forLine: boolean): Phrase[] {
  const all = forLine ? [...list.phrases, ...(list.calls ?? [])] : list.phrases;
  return groups.flatMap((g) => all.filter((p) => groupOf(p) === g));
}

export const pathOf = (p: Phrase): string => `/v1/phrases/${encodeURIComponent(p.id)}`;

/** The words that are suggested to whoever records. */
export const wordsOf = (p: Phrase): string => say(`speaker.words.${p.word ?? p.part}`, { name: p.name });

/** What the list calls a phrase. The stations page uses the same names for the words that a line lacks. */
export const titleOf = (p: Phrase): string => (p.word ? say(`speaker.name.${p.word}`) : wordsOf(p));

/** Whether somebody still has to record it. */
export const lacks = (p: Phrase): boolean => p.state === 'missing' || p.state === 'renamed';

export function matching(all: Phrase[], search: string, onlyLacking: boolean): Phrase[] {
  const terms = search.toLowerCase().split(/\s+/);
  return all.filter((p) => (!onlyLacking || lacks(p)) && terms.every((t) => `${titleOf(p)} ${p.within ?? ''}`.toLowerCase().includes(t)));
}

/** The first phrase to record after p, going round. */
export function nextLacking(all: Phrase[], p: Phrase): Phrase | undefined {
  const at = all.findIndex((q) => q.id === p.id);
  return [...all.slice(at + 1), ...all.slice(0, at)].find(lacks);
}

/** The path of an announcement that includes p; empty if there is none, because p or every category is not recorded. */
export function samplePath(all: Phrase[], p: Phrase): string {
  const idOf = (part: Phrase['part']): string =>
    [p, ...all].find((q) => q.part === part && q.state === 'recorded')?.id.slice(part.length + 1) ?? '';
  const category = idOf('category');
  return category && p.state === 'recorded' ? `/v1/announcement?${new URLSearchParams({ category, area: idOf('place') }).toString()}` : '';
}
