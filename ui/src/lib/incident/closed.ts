import type { Shown, Status } from '../api/api';

const closed: Status[] = ['resolved', 'void', 'cancelled', 'merged', 'verified', 'followed_up', 'judged', 'archived'];

/** Whether work on the incident is finished. It may still be verified, followed up and judged. */
export function isClosed(i: Shown): boolean {
  return closed.includes(i.status);
}
