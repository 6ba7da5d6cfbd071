import type { Phrase, Phrases } from '../../../lib/api/api';
import { isKey, say } from '../../../words/words.svelte';

// The phrases that loudspeakers and calls say, as the admin's page lists them.

/** The headings of the list, in their order. */
export const groups = ['needed', 'warning_needed', 'optional', 'hazard', 'category', 'closing', 'place'] as const;

/** What the recordings are for. */
export const uses = ['loudspeaker', 'line', 'warning'] as const;
export type Use = (typeof uses)[number];

/** A warning's word without its prefix, such as flood, red or keys; empty for any other phrase. */
const warningWord = (p: Phrase): string => /^warning_(.+)/.exec(p.word ?? '')?.[1] ?? '';

/** The catalogue's text for a key, if it has one. */
const known = (key: string): string | undefined => (isKey(key) ? say(key) : undefined);
const hazardOf = (p: Phrase): string | undefined => known(`warning.hazard.${warningWord(p)}`);

function levelOf(p: Phrase): string | undefined {
  const name = known(`warning.level.${warningWord(p)}`);
  return name && say('roll.phrase.level', { name });
}

export function groupOf(p: Phrase): (typeof groups)[number] {
  if (!p.word) return p.part;
  if (hazardOf(p)) return 'hazard';
  if (warningWord(p) && p.needed) return 'warning_needed';
  return p.needed ? 'needed' : 'optional';
}

/** What loudspeakers say, what a telephone line says, or what both say of warnings. A county without a line is never asked for the rest. */
export function scriptOf(list: Phrases, use: Use): Phrase[] {
  const calls = list.calls ?? [];
  const all = { loudspeaker: list.phrases, line: [...list.phrases, ...calls], warning: [...(list.warnings ?? []), ...calls.filter((p) => p.word === 'drill')] }[use];
  return groups.flatMap((g) => all.filter((p) => groupOf(p) === g));
}

export const pathOf = (p: Phrase): string => `/v1/phrases/${encodeURIComponent(p.id)}`;

/** The words that are suggested to whoever records. */
export const wordsOf = (p: Phrase): string => (p.word ? (hazardOf(p) ?? levelOf(p) ?? known(`speaker.words.${p.word}`) ?? p.name) : say(`speaker.words.${p.part}`, { name: p.name }));

/** What the list calls a phrase. The stations page uses the same names for the words that a line lacks. */
export const titleOf = (p: Phrase): string => known(`speaker.name.${p.word ?? ''}`) ?? wordsOf(p);

/** When a word is said, and what happens without it. */
export function useOf(p: Phrase): string | undefined {
  if (hazardOf(p)) return say('roll.phrase.use.hazard');
  return levelOf(p) ? say('roll.phrase.use.level') : known(`speaker.use.${p.word ?? ''}`);
}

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
