import type { Shown } from '../api/api';

type Report = Pick<Shown, 'unconfirmed'> | undefined;

/** Sorts what is confirmed first: ten false alarms must not cover a real one. */
export const confirmedFirst = (a: Report, b: Report): number => (a?.unconfirmed ? 1 : 0) - (b?.unconfirmed ? 1 : 0);
