import type { Category, Line } from './api';

/** The category that each line speaks of, by its event: the desk may have corrected it since. */
export function categoriesOf(lines: Line[], find: (id: string) => Category | undefined, present: Category | undefined): Map<string, Category | undefined> {
  let then = present;
  return new Map(
    lines.map((l) => {
      const id = l.body?.['category'];
      if (typeof id !== 'string') return [l.event, then];
      if (l.verdict === 'accepted') then = find(id);
      return [l.event, find(id)];
    }),
  );
}
