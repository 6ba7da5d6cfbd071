import { say } from '../../words/words.svelte';
import type { Shown } from '../api/api';
import type { County } from '../county/county.svelte';
import type { Item } from '../outbox/item';

// Somebody's word that the person was found, or that an incident can be cancelled; as in alerts/end_request.go.

export type EndRequest = NonNullable<Shown['end_requests']>[number];

export const waiting = (requests: EndRequest[] | undefined): EndRequest[] => (requests ?? []).filter((q) => !q.declined);

export const eventsOf = (requests: EndRequest[]): string[] => requests.map((q) => q.event);

/** The finds that the desk has not answered. */
export const findsOf = (i: Shown): EndRequest[] => waiting(i.end_requests).filter((q) => q.found);

/** Whether a sighting came with a find that the desk has not answered. */
export const isFind = (i: Shown, clue: string): boolean => findsOf(i).some((q) => q.clue === clue);

/** The finds for which a desk rings until somebody looks at them: people are still searching. */
export const ringingFinds = (i: Shown): EndRequest[] => (i.found_said && i.may?.includes('resolved') ? findsOf(i) : []);

/** The latest action of a kind on an incident that is still on its way to a station. */
export const onItsWay = (outbox: Item[], id: string, kind: string): Item | undefined =>
  outbox.filter((x) => (x.state === 'writing' || x.state === 'saved') && x.path.includes(id) && 'kind' in x.body && x.body.kind === kind).pop();

/** A reporter's requests. After a merge only the remaining incident knows the desk's answer. */
export const ownRequests = (i: Shown | undefined): EndRequest[] => (i?.goes_on ?? i)?.end_requests ?? [];

/** "陈大爷 说找到了". A leader who may not look up people has their names among the responders. */
export const finderWords = (county: County, i: Shown, q: EndRequest): string =>
  say(q.field ? 'ending.said.by' : 'same.reporter', { who: county.nameOf(q.by, i.responders?.find((r) => r.person === q.by)?.name) });
