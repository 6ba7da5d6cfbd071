import type { Line, Responder, Sector, Shown } from '../lib/api/api';
import { lastOf } from '../lib/browser/last';
import type { County } from '../lib/county/county.svelte';
import { callFor, openCalls } from '../lib/desk/support';
import { byArrival, minutesLeft } from '../lib/geo/eta';
import { isClosed } from '../lib/incident/closed';
import { may } from '../lib/incident/decisions';
import { policeRoles } from '../lib/session/session.svelte';
import { responseWords } from '../words/phrases';
import { arrivalWords } from '../words/positions';
import { roleName } from '../words/roles.svelte';
import { say, sayName } from '../words/words.svelte';
import { nameOf } from './lead';
import { stateOf } from './shapes';

// Who takes part in an incident, and what each of them does now.

export interface Participant {
  /** Empty for a viewer who may not know it. */
  person: string;
  name: string;
  /** Of the police only. */
  office?: string;
  state: Responder['step'] | 'support' | 'away';
  doing: string;
  phone?: string | undefined;
}

/** How many people have answered that they come. */
export const peopleCount = (i: Shown): number => i.responders?.length ?? 0;

/** One responder needs no leader. */
export const hasLead = (i: Shown): boolean => Boolean(i.team?.leader ?? i.team?.meeting) || (may(i, 'led') && peopleCount(i) > 1);

/** The latest step on a sector that matches. Only full access has these, and only the newest. */
export const lastMark = (i: Shown, matches: (l: Line) => boolean): Line | undefined => lastOf(i.timeline?.filter((l) => l.kind === 'sector_marked' && matches(l)));

/** How those accepted who have done nothing on a page since, by person. No push, text or call has the exact place. */
export const waysOf = (i: Shown): Map<string, string> => new Map((isClosed(i) ? [] : (i.answers ?? [])).flatMap((a) => (a.step === 'accepted' && a.way ? [[a.person, a.way]] : [])));

/** A free sector, and somebody without one to whom the leader can give it. */
export interface Match {
  sector: Sector;
  person: string;
  name: string;
}

/** Those who can be given a sector, by their arrival. Somebody who answered by text or call has no page to show it. */
export function withoutSector(i: Shown, now: number): Omit<Match, 'sector'>[] {
  if (!may(i, 'sector_given')) return [];
  const unavailable = new Set([...openCalls(i, now).map((s) => s.by), ...waysOf(i).keys()]);
  return byArrival(i.responders ?? [], now)
    .filter((r) => !r.leads && !r.searches)
    .flatMap((r) => (r.person && !unavailable.has(r.person) && !callFor(i, r.person) ? [{ person: r.person, name: nameOf(r) }] : []));
}

/** Proposes the likeliest sectors for those who are there first. */
export function matchesOf(i: Shown, now: number): Match[] {
  const sectors = i.team?.sectors ?? [];
  const free = sectors.filter((s) => stateOf(s) === 'free' && !s.given_to);
  const asked = new Set(sectors.map((s) => s.given_to));
  return withoutSector(i, now).filter((who) => !asked.has(who.person)).flatMap((who, k) => (free[k] ? [{ ...who, sector: free[k] }] : []));
}

function sectorWords(i: Shown, person: string): string | undefined {
  const held = i.team?.sectors?.find((s) => !s.searched && s.searchers?.includes(person));
  if (held) return say('team.does.searches', { name: held.name });
  const given = i.team?.sectors?.find((s) => s.given_to === person);
  if (given) return say('team.does.given', { name: given.name });
  const mark = lastMark(i, (l) => l.by === person)?.body;
  const done = mark?.['step'] === 'searched' ? i.team?.sectors?.find((s) => s.id === mark['sector']) : undefined;
  return done && say('team.done.searched', { name: done.name });
}

function doingWords(county: County, i: Shown, r: Responder, now: number): string {
  // Nobody sets off for a small matter: it is taken, and done when there is time.
  const small = !i.waves?.length && !i.support?.length && !county.category(i.category)?.alarm;
  const [sector, way, n] = [r.person && sectorWords(i, r.person), waysOf(i).get(r.person ?? ''), minutesLeft(r, now)];
  if (r.leads) return arrivalWords(r, now);
  if (sector) return sector;
  if (r.step === 'on_scene' && !r.searches) return say('desk.responder.there');
  if (isClosed(i)) return say(small ? 'desk.responder.had' : 'desk.responder.answered');
  if (way) return say('desk.responder.way', { how: sayName('notifier', way) });
  if (small && r.step === 'accepted') return say('desk.responder.has');
  if (r.step === 'accepted' && !r.searches) return say('team.does.agreed');
  return n ? say('team.does.coming', { n }) : arrivalWords(r, now);
}

const isPolice = (r: Responder): boolean => policeRoles.includes(r.role ?? '');

/** Those who call for support, the leader and the others who come, then who was sent and has not answered, then who declined or left. */
export function participantsOf(county: County, i: Shown, now: number): Participant[] {
  const known = (person: string, name?: string): Pick<Participant, 'person' | 'name' | 'phone'> => ({ person, name: county.nameOf(person, name), phone: isClosed(i) ? undefined : county.person(person)?.phone });
  const answers = i.answers ?? [];
  const callers = openCalls(i, now).map((s): Participant => {
    const who = known(s.by, s.name ?? i.responders?.find((r) => r.person === s.by)?.name);
    return { ...who, phone: s.phone ?? who.phone, state: 'support', doing: say(s.missed ? 'team.does.missed' : 'team.does.support') };
  });
  const coming = byArrival(i.responders ?? [], now)
    .sort((a, b) => Number(b.leads ?? false) - Number(a.leads ?? false) || Number(b.searches ?? false) - Number(a.searches ?? false))
    .map((r): Participant => ({
      ...(r.person ? known(r.person, r.name) : { person: '', name: nameOf(r) }),
      office: isPolice(r) && r.name ? roleName(r.role ?? '') : '',
      state: r.searches ? 'on_scene' : r.step,
      doing: doingWords(county, i, r, now),
    }));
  const sent = (i.assigned ?? [])
    .filter((a) => !answers.some((b) => b.person === a.person))
    .map((a): Participant => ({ ...known(a.person), state: 'away', doing: say(isClosed(i) ? 'desk.responder.silent' : 'desk.responder.sent') }));
  const gone = answers
    .filter((a) => a.step === 'declined' || a.step === 'released')
    .map((a): Participant => ({ ...known(a.person), state: 'away', doing: responseWords(a.step, a.reason, i.alarm.open) }));
  // A viewer without ids could not tell a caller from his row among those who come.
  const all = [...(coming.every((p) => p.person) ? callers : []), ...coming, ...sent, ...gone];
  return all.filter((p, k) => !p.person || all.findIndex((o) => o.person === p.person) === k);
}
