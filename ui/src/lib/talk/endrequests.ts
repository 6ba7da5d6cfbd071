import type { Shown } from '../api/api';
import type { Item } from '../outbox/item';

// Somebody's word that the person was found, or that an incident can be cancelled; as in alerts/end_request.go.

export type EndRequest = NonNullable<Shown['end_requests']>[number];

export const waiting = (requests: EndRequest[] | undefined): EndRequest[] => (requests ?? []).filter((q) => !q.declined);

export const eventsOf = (requests: EndRequest[]): string[] => requests.map((q) => q.event);

/** The finds that the desk has not answered. */
export const findsOf = (i: Shown): EndRequest[] => waiting(i.end_requests).filter((q) => q.found);

/** The finds for which a desk rings until somebody looks at them: people are still searching. */
export const ringingFinds = (i: Shown): EndRequest[] => (i.found_said && i.may?.includes('resolved') ? findsOf(i) : []);

/** The latest action of a kind on an incident that is still on its way to a station. */
export const onItsWay = (outbox: Item[], id: string, kind: string): Item | undefined =>
  outbox.filter((x) => (x.state === 'writing' || x.state === 'saved') && x.path.includes(id) && 'kind' in x.body && x.body.kind === kind).pop();

/** A reporter's requests. After a merge only the remaining incident knows the desk's answer. */
export const ownRequests = (i: Shown | undefined): EndRequest[] => (i?.goes_on ?? i)?.end_requests ?? [];
