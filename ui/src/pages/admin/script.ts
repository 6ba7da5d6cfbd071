import type { Phrase } from '../../lib/api/api';
import { say } from '../../words/words.svelte';

// The phrases that loudspeakers say, as the admin's page lists them.

export const pathOf = (p: Phrase): string => `/v1/phrases/${encodeURIComponent(p.id)}`;

/** The words that are suggested to whoever records. */
export const wordsOf = (p: Phrase): string => say(`speaker.words.${p.part}`, { name: p.name });

/** Whether somebody still has to record it. */
export const lacks = (p: Phrase): boolean => p.state === 'missing' || p.state === 'renamed';

export function matching(all: Phrase[], search: string, onlyLacking: boolean): Phrase[] {
  const terms = search.toLowerCase().split(/\s+/);
  return all.filter((p) => (!onlyLacking || lacks(p)) && terms.every((t) => `${wordsOf(p)} ${p.within ?? ''}`.toLowerCase().includes(t)));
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
