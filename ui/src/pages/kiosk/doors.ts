// The buttons of the kiosk's and the phone's first page, in a villager's words. They are found by the ids of the shipped
// categories; what a county has added stands under its own name, and what its rules lack is left out.
import type { Category } from '../../lib/api/api';
import { firstPage, offered } from '../../lib/county/categories';
import { categoryWords, plainWords } from '../../words/phrases';
import { isKey, say } from '../../words/words.svelte';

/** A button that leads to a choice of categories. */
export type Door = 'missing' | 'violence' | 'urgent' | 'village';

/** What the area beside the panic button shows. */
export type Front =
  | { at: 'home' | 'lookup' | 'phone' | 'held' | 'notice' | 'silent' | 'code' | 'test' | 'bulletin' }
  | { at: 'choices'; door: Door }
  | { at: 'report' | 'booking'; category: string }
  | { at: 'alarm' | 'found'; incident: string }
  | { at: 'call'; id: string };

export interface Button {
  /** A category or a door; it names the drawing. */
  id: string;
  title: string;
  /** The quiet second line: what lies behind a door, or the name by which the desk knows a category. */
  hint: string;
  grade: number;
  to: Front;
}

const alone = ['emergency', 'fire'];
const together = { missing: ['missing', 'abduction'], violence: ['violence', 'domestic_violence', 'sexual_assault'] };
const mainIDs = [...alone, ...together.missing, ...together.violence];
/** What the village offers, beside its door. Large mode has them first behind it. */
const offers = ['proposal', 'errand'];
/** How many of its categories a door names. */
const named = 3;

/** Rounds are work for the county's people, not something that a resident reports. */
const reportable = (all: Category[]): Category[] => offered(all).filter((c) => c.id !== 'inspection');
const pick = (all: Category[], ids: string[]): Category[] => ids.flatMap((id) => reportable(all).filter((c) => c.id === id));
const isUrgent = (c: Category): boolean => c.alarm || (c.grade < 4 && c.level !== 'village');

/** What the rules put on the first page besides the main buttons. Large mode has no room for it. */
const beside = (all: Category[], large: boolean): Category[] => (large ? [] : firstPage(reportable(all)).filter((c) => !mainIDs.includes(c.id)));

/** The categories behind a door. */
export function behind(door: Door, all: Category[], large: boolean): Category[] {
  if (door === 'missing' || door === 'violence') return pick(all, together[door]);
  const rest = reportable(all).filter((c) => !mainIDs.includes(c.id));
  if (door === 'urgent') return rest.filter((c) => isUrgent(c) && !beside(all, large).includes(c));
  const placed = [...offers, 'other'];
  return [...pick(all, large ? offers : []), ...rest.filter((c) => !placed.includes(c.id)), ...pick(all, ['other'])].filter((c) => !isUrgent(c));
}

export function buttonOf(c: Category): Button {
  const [title, name, key] = [plainWords(c, c.id), categoryWords(c, c.id), `plain.${c.id}.hint`];
  const hint = isKey(key) ? say(key) : name === title ? '' : name;
  return { id: c.id, title, hint, grade: c.grade, to: { at: c.books ? 'booking' : 'report', category: c.id } };
}

/** A door's button. With one category behind it, it is that category's; with none there is no button. */
function doorButton(door: Door, all: Category[], large: boolean): Button[] {
  const categories = behind(door, all, large);
  if (categories.length < 2) return categories.map(buttonOf);
  const titles = categories.slice(0, named).map((c) => plainWords(c, c.id));
  const hint = door === 'village' ? say('door.village.hint') : titles.join(' / ');
  return [{ id: door, title: say(`door.${door}`), hint, grade: Math.min(...categories.map((c) => c.grade)), to: { at: 'choices', door } }];
}

/** The first page: the main alarms, the other urgent matters, the village's own, and what it offers. */
export function frontOf(all: Category[], large: boolean): { main: Button[]; urgent: Button[]; village: Button[]; offers: Button[] } {
  return {
    main: [...pick(all, alone).map(buttonOf), ...doorButton('missing', all, large), ...doorButton('violence', all, large)],
    urgent: [...beside(all, large).map(buttonOf), ...doorButton('urgent', all, large)],
    village: doorButton('village', all, large),
    offers: pick(all, large ? [] : offers).filter((c) => !isUrgent(c) && !beside(all, large).includes(c)).map(buttonOf),
  };
}

/** What a category's form offers instead: an illness is sent with the second touch, so a road accident is chosen there. */
export const insteadOf = (id: string, all: Category[]): Button[] => (id === 'emergency' ? pick(all, ['traffic']).map(buttonOf) : []);
