import type { Category, Shown } from '../../lib/api/api';

/** Whether it is a matter that a village settles. Nobody rushes to it, and nothing waits for its confirmation. */
export const isSmall = (i: Shown, c: Category | undefined): boolean => Boolean(c?.village) && !c?.alarm && !i.waves.length;

/** Whether it is dealt with at a table: it needs no map, route, timer or call for support. */
export const isPaperwork = (i: Shown): boolean => i.category === 'proposal' && !i.waves.length;
