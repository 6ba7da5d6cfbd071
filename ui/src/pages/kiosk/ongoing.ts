import type { Shown } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import type { Ended } from '../../lib/duty/alarms.svelte';
import { confirmedFirst } from '../../lib/incident/confirmed';
import { realFirst } from '../../lib/incident/drills';
import { numberOf, readable } from '../../lib/incident/number';
import { categoryWords, gridWords, placeWords, plainWords } from '../../words/phrases';
import { say } from '../../words/words.svelte';
import type { Front } from './doors';
import { comingWords, overWords } from './headline';
import type { Call, Visit } from './visit.svelte';

/** A call from this kiosk, or an alarm nearby. Anybody passing can read it. */
export interface Entry {
  id: string;
  title: string;
  state: string;
  /** The incident, while it is an alarm that concerns the village or waits for an answer. */
  alarm: Shown | undefined;
  /** Its tone is sounding. */
  sounds: boolean;
  to: Front;
}

function stateOf(visit: Visit, c: Call): string {
  if (!c.incident) return say(visit.itemOf(c)?.state === 'refused' ? 'kiosk.receipt.refused' : 'kiosk.unsent');
  return visit.waits(c) ? say('kiosk.waits') : readable(numberOf(c.incident));
}

function ownCalls({ county }: Desk, visit: Visit): Entry[] {
  const endOf = (c: Call): string => overWords(visit.shownOf(c), county.incidents.get(visit.shownOf(c)?.mine?.merged_into ?? ''), county.category(c.category));
  return visit.receipts.map((c) => {
    const [what, end] = [plainWords(county.category(c.category), c.category), endOf(c) && endOf(visit.secondOf(c) ?? c)];
    return {
      id: c.id,
      title: end || what,
      state: `${say('kiosk.yours')} ${end ? what : stateOf(visit, c)}`,
      alarm: visit.waits(c) ? visit.shownOf(c) : undefined,
      sounds: false,
      to: { at: 'call', id: c.id },
    };
  });
}

/** Incidents that only the police may see are left out. */
function alarmsNearby({ county, alarms }: Desk, visit: Visit): Entry[] {
  const rungHere = (i: Shown): boolean => Boolean(alarms.ringingFor(i.id)) && !i.mine?.raised;
  const isPublic = (i: Shown): boolean => !i.unconfirmed && !i.held && Boolean(county.category(i.category)?.wakes.includes('kiosk'));
  return [...county.incidents.values()]
    .filter((i) => i.alarm?.open && (rungHere(i) || isPublic(i)) && !visit.calls.some((c) => c.incident === i.id))
    .sort((a, b) => realFirst(a, b) || a.grade - b.grade || confirmedFirst(a, b))
    .map((i) => ({
      id: i.id,
      title: say('kiosk.nearby', { village: i.place.grid ? gridWords(i.place.grid, county.gridName) : '', what: categoryWords(county.category(i.category), i.category) }).trim(),
      state: comingWords(i)[0] ?? say('kiosk.coming.none'),
      alarm: i,
      sounds: alarms.ringing.some((r) => r.frame.incident === i.id && !r.aside),
      to: { at: 'alarm', incident: i.id },
    }));
}

/** What is going on besides what the screen shows: alarms that sound, this kiosk's calls, then the other alarms. */
export function ongoing(desk: Desk, visit: Visit): Entry[] {
  const { front } = visit;
  const shown = front.at === 'call' ? front.id : front.at === 'alarm' ? front.incident : '';
  const nearby = alarmsNearby(desk, visit);
  return [...nearby.filter((e) => e.sounds), ...ownCalls(desk, visit), ...nearby.filter((e) => !e.sounds)].filter((e) => e.id !== shown);
}

/** What has ended and where, or nothing if passers-by may not read that. */
export function endedWords({ county }: Desk, visit: Visit, e: Ended): string {
  const i = county.incidents.get(e.incident);
  const id = i?.category ?? e.category ?? '';
  const category = county.category(id);
  const open = category?.wakes.includes('kiosk') || (e.category && !i?.mine?.raised && !visit.isSealed(id));
  if (!open || visit.calls.some((c) => c.incident === e.incident)) return '';
  return [categoryWords(category, id), i && placeWords(i.place, county.gridName)].filter(Boolean).join(' · ');
}
