import type { Category, Shown } from '../api/api';

export type Sourced = Pick<Shown, 'source'> & Partial<Pick<Shown, 'waves'>>;

/** Whether a button, sensor or program raised the incident. A station tells that only to those with full access. */
export const isFromDevice = (i: Sourced): boolean => i.source === 'input' || i.source === 'input_fault';

/** The source to name. What an input raised is only a report if it is known to have called nobody. */
export const sourceOf = (i: Sourced, category: Category | undefined): string =>
  i.source === 'input' && category && !category.alarm && !i.waves?.length ? 'input_report' : (i.source ?? '');
