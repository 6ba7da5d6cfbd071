import type { Category } from '../../lib/api/api';
import { draftOf, saveDraft } from '../../lib/outbox/draft.svelte';

// Whom to look for. Only the answer to a public question reaches searchers; the report's note is for the police.

type Question = NonNullable<Category['asks']>[number];

/** The public question of a search that asks whom to look for: `person`, or else the first that takes words and is not about a place. */
export function soughtQuestion(c: Category | undefined): Question | undefined {
  const open = c?.search && !c.sealed ? (c.asks ?? []).filter((q) => q.public && !q.choices?.length && !['where', 'last_seen'].includes(q.id)) : [];
  return open.find((q) => q.id === 'person') ?? open[0];
}

/** A form's answers with that to this question. */
export function withSought(c: Category | undefined, answers: Record<string, string>, words: string): Record<string, string> {
  const q = soughtQuestion(c);
  return q ? { ...answers, [q.id]: words } : answers;
}

/** Keeps a report's note for its receipt to offer as the description. It is a draft, so the next person at a kiosk does not find it. */
export const keepNote = (call: string, words: string): void => saveDraft(`kiosk.offer.${call}`, { words });

export const keptNote = (call: string): string => (draftOf(`kiosk.offer.${call}`)?.['words'] as string | undefined) ?? '';
