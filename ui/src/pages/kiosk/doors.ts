// The buttons of the kiosk's and the phone's first page, in a villager's words. They are found by the ids of the shipped
// categories; what a county has added stands under its own name, and what its rules lack is left out.
import type { Category } from '../../lib/api/api';
import { offered } from '../../lib/county/categories';
import { plainWords } from '../../words/phrases';
import { say } from '../../words/words.svelte';

/** A button that leads to a choice of categories. */
export type Door = 'missing' | 'violence' | 'urgent' | 'village';

/** What the area beside the panic button shows. */
export type Front =
  | { at: 'home' | 'lookup' | 'phone' | 'held' | 'notice' | 'silent' | 'code' | 'test' | 'bulletin' | 'warning' | 'ongoing' }
  | { at: 'choices'; door: Door }
  | { at: 'report' | 'booking'; category: string }
  | { at: 'alarm' | 'found'; incident: string }
  | { at: 'call'; id: string };

export interface Button {
  /** A category or a door; it names the drawing. */
  id: string;
  title: string;
  urgent: boolean;
  to: Front;
}

const alone = ['emergency', 'fire'];
const together = { missing: ['missing', 'abduction'], violence: ['violence', 'domestic_violence', 'sexual_assault'] };
const mainIDs = [...alone, ...together.missing, ...together.violence];
/** These come last behind the village's door. */
const lastIDs = ['proposal', 'errand', 'other'];

/** Rounds are work for the county's people, not something that a resident reports. */
const reportable = (all: Category[]): Category[] => offered(all).filter((c) => c.id !== 'inspection');
const pick = (all: Category[], ids: string[]): Category[] => ids.flatMap((id) => reportable(all).filter((c) => c.id === id));
const isUrgent = (c: Category): boolean => c.alarm || (c.grade < 4 && c.level !== 'village');

/** The categories behind a door, in the order of the rules. */
export function behind(door: Door, all: Category[]): Category[] {
  if (door === 'missing' || door === 'violence') return pick(all, together[door]);
  const rest = reportable(all).filter((c) => !mainIDs.includes(c.id));
  if (door === 'urgent') return rest.filter(isUrgent);
  return [...rest.filter((c) => !lastIDs.includes(c.id)), ...pick(all, lastIDs)].filter((c) => !isUrgent(c));
}

export const buttonOf = (c: Category): Button => ({ id: c.id, title: plainWords(c, c.id), urgent: isUrgent(c), to: { at: c.books ? 'booking' : 'report', category: c.id } });

/** A door's button. With one category behind it, it is that category's; with none there is no button. */
function doorButton(door: Door, all: Category[]): Button[] {
  const categories = behind(door, all);
  if (categories.length < 2) return categories.map(buttonOf);
  return [{ id: door, title: say(`door.${door}`), urgent: categories.some(isUrgent), to: { at: 'choices', door } }];
}

/** The first page: the four main alarms, and below them the doors to everything else. */
export function frontOf(all: Category[]): { main: Button[]; rest: Button[] } {
  return {
    main: [...pick(all, alone).map(buttonOf), ...doorButton('missing', all), ...doorButton('violence', all)],
    rest: [...doorButton('urgent', all), ...doorButton('village', all)],
  };
}

/** What a category's form offers instead: an illness is sent with the second touch, so a road accident is chosen there. */
export const insteadOf = (id: string, all: Category[]): Button[] => (id === 'emergency' ? pick(all, ['traffic']).map(buttonOf) : []);
