// A line of the log of access in words.
import type { AccessLog } from '../../lib/api/api';
import { dayOf, hourOf } from '../../lib/time/times';
import { roleWords } from '../../words/roles.svelte';
import { isKey, say, type Key } from '../../words/words.svelte';

type Line = AccessLog['lines'][number];

export const kinds: Line['kind'][] = ['sign_in', 'sign_out', 'enrolment', 'credentials', 'invitation', 'export', 'rights', 'settings', 'command', 'log'];

const sayOr = (key: string, otherwise: Key): string => say(isKey(key) ? key : otherwise);

/** The end of the id tells two erased people apart. */
const person = (id: string, name?: string): string => name || say('access.erased', { end: id.slice(-4) });

export const whoOf = (l: Line): string => (l.who ? person(l.who, l.who_name) : sayOr(`access.nobody.${l.kind}`, 'access.nobody'));

export const whatOf = (l: Line): string => sayOr(`access.what.${(l.what ?? '').replace(/-(csv|xlsx)$/, '')}`, 'access.other');

export const resultOf = (l: Line): string => sayOr(`access.result.${l.result}`, 'access.result.failed');

export function detailsOf(l: Line): string {
  return [
    l.whom && person(l.whom, l.whom_name),
    l.public && say('access.public', { n: l.public }),
    l.gained && say('access.gained', { roles: roleWords(l.gained) }),
    l.lost && say('access.lost', { roles: roleWords(l.lost) }),
    l.times && say('access.times', { n: l.times }),
    l.since &&
      say(l.times ? 'access.since' : 'access.ran', {
        at: `${dayOf(l.since)} ${hourOf(l.since, true)}`,
      }),
  ]
    .filter(Boolean)
    .join(' · ');
}
