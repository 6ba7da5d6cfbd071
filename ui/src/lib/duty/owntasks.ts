import type { Shown } from '../api/api';
import { device, readJSON, writeJSON } from '../browser/storage';
import type { County } from '../county/county.svelte';
import { isOver, participationOf } from '../incident/participation';
import { isComing, ownStep, type Sender } from './ownactions';

// The tasks that the person at this phone has accepted. They are stored on the device, because a page that is opened without a
// link has no incidents.

interface Stored {
  task: Shown;
  /** By the device's clock. */
  at: number;
}

type Phone = Sender & { county: County };

/** A phone that has had no link for so many ms no longer shows a task. */
const storedFor = 12 * 3_600_000;
/** What can be said without the rest of the incident. */
const offlineKinds = ['accepted', 'declined', 'en_route', 'on_scene', 'released', 'support_requested', 'clue'];

const keyOf = (person: string | undefined): string => `hive.tasks.${person}`;
const read = (person: string | undefined): Stored[] => readJSON<Stored[]>(device, keyOf(person), []).filter((s) => Date.now() - s.at < storedFor);

export const storedTasks = (person: string | undefined): Shown[] => read(person).map((s) => s.task);
export const forgetTasks = (person: string | undefined): void => device.drop(keyOf(person));

/** No more than the public clue card, without photos. Of a sealed or silent case, neither what nor where. */
function briefOf(desk: Phone, i: Shown): Shown {
  const { id, cell, grade, status, drill, raised_at, alarm } = i;
  const { assigned } = participationOf(i, desk.session.person?.id);
  const bare: Shown = {
    ...{ id, cell, grade, status, drill, raised_at, alarm },
    ...{ category: 'stored:sealed', place: {}, card: { what: '' }, provisional: false, waves: [], wanted: 0, coming: 0, on_scene: 0 },
    mine: { step: ownStep(desk, i), after_alarm: assigned },
    may: i.may?.filter((k) => offlineKinds.includes(k)),
  };
  const category = desk.county.category(i.category);
  if (!category || category.sealed || i.sealed || i.silent) return bare;
  const description = i.description && { ...i.description, photo: undefined };
  return { ...bare, category: i.category, place: i.place, card: { ...i.card, photo: undefined }, waves: i.waves, description, chase: i.chase && { ...i.chase, towards: undefined } };
}

/** Stores the person's tasks. A stored one that the page lacks stays while `awaited` is true of it. Call it in an effect. */
export function storeTasks(desk: Phone, awaited: (id: string) => boolean): void {
  const me = desk.session.person?.id;
  const own = [...desk.county.incidents.values()].filter((i) => isComing(ownStep(desk, i)) && !isOver(i, me));
  const all = [...own.map((i) => ({ task: briefOf(desk, i), at: Date.now() })), ...read(me).filter((s) => awaited(s.task.id))];
  if (me && all.length && !desk.session.refused) writeJSON(device, keyOf(me), all);
  else forgetTasks(me);
}
