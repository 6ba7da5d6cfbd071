import type { Shown } from '../api/api';

/** Whether a grade 1 or 2 alarm waits for a dispatcher or the police, however many villagers have answered. */
export const isUntaken = (i: Shown): boolean => i.grade <= 2 && i.uptake === 'waiting';

/** Whether the desk has yet to take the incident. Once somebody has answered, its status no longer says so. */
export const awaitsDesk = (i: Shown): boolean => i.status === 'reported' || isUntaken(i);
