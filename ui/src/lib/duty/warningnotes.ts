import type { WarningNumbers, WarningView } from '../api/api';
import { device, readJSON, writeJSON } from '../browser/storage';

// What a phone stores of its person's warnings, so that a reload without a link loses nothing. Of a household, only the id.

export type Counts = Pick<WarningNumbers, 'to_move' | 'moved' | 'need_help'>;
export type Typed = Partial<Record<keyof Counts, string>>;
export type OwnAnswer = 'got_it' | 'away';

/** What the person has done about one warning. The records go by village. */
export interface WarningNote {
  /** When it was last touched, by the device's clock. */
  at: number;
  /** An answer that no station has taken yet, with the version and wording that were on the screen. */
  answer?: { answer: OwnAnswer; version: number; asked: number; wording?: string } | undefined;
  /** Numbers that no station has taken yet, with when they were given by the device's clock. */
  unsent: Record<string, (Counts & { given: number }) | undefined>;
  typed: Record<string, Typed | undefined>;
  /** The households at which he has knocked. */
  knocked: Record<string, string[]>;
  /** The wording that he has read. */
  read?: string;
}

export interface StoredWarnings {
  list: WarningView[];
  notes: Record<string, WarningNote>;
}

/** A note outlives its warning's place in the list, because a station that is behind does not list it. In ms. */
const notedFor = 7 * 86_400_000;

const keyOf = (person: string | undefined): string => `hive.warnings.${person}`;

export function storedWarnings(person: string | undefined): StoredWarnings {
  const { list, notes } = readJSON<StoredWarnings>(device, keyOf(person), { list: [], notes: {} });
  return { list, notes: Object.fromEntries(Object.entries(notes).filter(([, note]) => Date.now() - note.at < notedFor)) };
}

export const forgetWarnings = (person: string | undefined): void => device.drop(keyOf(person));

export function storeWarnings(person: string | undefined, stored: StoredWarnings): void {
  if (stored.list.length || Object.keys(stored.notes).length) writeJSON(device, keyOf(person), stored);
  else forgetWarnings(person);
}
