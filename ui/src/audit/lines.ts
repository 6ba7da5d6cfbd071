// An entry of the audit in words.
import { readable } from '../lib/incident/number';
import { dayOf, hourOf } from '../lib/time/times';
import { roleWords } from '../words/roles.svelte';
import { chosen, isKey, say, type Key } from '../words/words.svelte';
import type { Access, Entry, Read } from './search';

/** `what` has a line for each thing that was changed; `note` is the rest. */
type Words = { who: string; kind: string; what: string[]; note: string; where: string; failure?: string };
type Namer = (station: string) => string;

const sayOr = (key: string, otherwise: Key): string => say(isKey(key) ? key : otherwise);
const joined = (...parts: unknown[]): string => parts.filter(Boolean).join(' · ');

export function wordsOf(e: Entry, station: Namer): Words {
  if (e.source === 'access') return accessWords(e, station);
  if (e.source === 'reads') {
    const who = joined(e.name || say('name.person'), roleWords(e.roles ?? []));
    return { who, kind: say('audit.read'), what: [whatWasRead(e)], note: say(`reads.why.${e.why}`), where: station(e.station) };
  }
  const who = e.by_name ?? say(e.by ? 'changes.deleted' : 'name.automatic');
  const kind = say(e.back ? 'audit.back' : 'audit.changed', { subject: say(`changes.of.${e.subject}`) });
  return { who, kind, what: e.what.map((line) => line[chosen.language]), note: '', where: '' };
}

function whatWasRead(r: Read): string {
  if (r.listed) return say('reads.listed', { numbers: r.listed.map((i) => readable(i.number)).join(say('reads.and')) });
  if (r.incident) return say('reads.incident', { number: readable(r.number ?? '') });
  return r.person ? say('reads.person', { person: r.person_name || say('name.person') }) : say('reads.list');
}

function accessWords(l: Access, station: Namer): Words {
  // The end of the id tells two erased people apart.
  const person = (id: string, name?: string): string =>
    id.startsWith('kiosk:') ? joined(say('role.kiosk'), station(id.slice('kiosk:'.length))) : name || say('access.erased', { end: id.slice(-4) });
  const box = /^[\d.]*$|:/.test(l.from ?? '') ? undefined : l.from; // in place of an address
  const what = sayOr(`access.what.${(l.what ?? '').replace(/-(csv|xlsx)$/, '')}`, l.kind === 'export' ? 'access.numbers' : 'access.other');
  const result = sayOr(`access.result.${l.result}`, 'access.result.failed');
  return {
    who: l.who ? person(l.who, l.who_name) : sayOr(`access.nobody.${l.kind}`, 'access.nobody'),
    kind: say(`access.kind.${l.kind}`),
    what: [joined(what, l.whom && person(l.whom, l.whom_name))],
    note: joined(
      l.result === 'code_asked' && result,
      l.numbers && say('access.count', { n: l.numbers }),
      l.public && say('access.public', { n: l.public }),
      l.gained && say('access.gained', { roles: roleWords(l.gained) }),
      l.lost && say('access.lost', { roles: roleWords(l.lost) }),
      l.times && say('access.times', { n: l.times }),
      l.since && say(l.times ? 'access.since' : 'access.ran', { at: `${dayOf(l.since)} ${hourOf(l.since, true)}` }),
    ),
    where: box ? station(box) : joined(station(l.station), l.from),
    failure: l.result === 'ok' || l.result === 'code_asked' ? undefined : result,
  };
}
