import type { ListRow } from '../../../lib/api/api';
import type { Language } from '../../../words/words.svelte';

/** What the rows of a preview can be narrowed to, the gravest first. */
export const filters = ['all', 'losing', 'wrong', 'warned', 'added', 'changed', 'same', 'skipped'] as const;
export type Filter = (typeof filters)[number];

export function fits(row: ListRow, filter: Filter): boolean {
  if (filter === 'losing') return Boolean(row.losses?.length);
  if (filter === 'warned') return Boolean(row.warnings?.length);
  return filter === 'all' || row.outcome === filter;
}

/** Sorts rows by the first filter that they fit, so that no loss is pages away and no change hides among unchanged rows. */
export function gravestFirst(rows: ListRow[]): ListRow[] {
  const rank = (row: ListRow): number => filters.findIndex((f) => f !== 'all' && fits(row, f));
  return [...rows].sort((a, b) => rank(a) - rank(b));
}

/** The rows that have every word of the search. */
export function searched(rows: ListRow[], search: string, language: Language): ListRow[] {
  const asked = search.toLowerCase().split(/\s+/).filter(Boolean);
  if (asked.length === 0) return rows;
  return rows.filter((r) => {
    const said = [r.losses, r.warnings, r.changes, r.notes].flatMap((texts) => texts ?? []).map((t) => t[language]);
    const text = [r.name, r.where, r.sheet, ...said].join(' ').toLowerCase();
    return asked.every((w) => text.includes(w));
  });
}

const half = (text: string, both: RegExp, language: Language): string => both.exec(text)?.[language === 'zh' ? 1 : 2] ?? text;

/** A recognised header in the reader's language, if it has both, as those of an export do. */
export const headerIn = (header: string, language: Language): string => half(header, /^(\p{Script=Han}+) ([a-z]+)$/iu, language);

/** The name of an export's sheet in the reader's language. An office's own names stay as they are. */
export const sheetIn = (sheet: string, language: Language): string => half(sheet, /^(\p{Script=Han}+) (People|Stations)$/u, language);
