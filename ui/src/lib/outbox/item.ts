import type { Action, Dropped, Kept, ProblemBody, RaiseBody } from '../api/api';

// What an outbox stores, and what stands in it for things that only a station can name.

export type ItemState =
  | 'writing' // not yet on this device's disk
  | 'saved' // on this device's disk
  | 'taken' // a station accepted it; `kept` says where it is stored
  | 'refused'; // a station refused it; it is not sent again. A silent alert stays 'saved' instead

/** One alert or action on its way to a station. */
export interface Item {
  id: string;
  person: string;
  path: string;
  body: RaiseBody | Action;
  made: number;
  state: ItemState;
  /** False if writing to the disk failed: the item is lost when the page closes. */
  durable: boolean;
  tries: number;
  sentAt?: number;
  /** A request with it may have reached a station, even if no answer came. */
  left?: boolean;
  /** It is not sent yet: see hold. */
  held?: boolean;
  incident?: string;
  event?: string;
  kept?: Kept;
  sent?: number;
  problem?: ProblemBody;
  /** Uploaded first. Until then the body has photoPlaceholder or voicePlaceholder instead of its hash. */
  photo?: Blob;
  voice?: Blob;
  /** Why a station refused the photo or voice message; the rest was sent without it. */
  photoLost?: ProblemBody;
  voiceLost?: ProblemBody;
  /** The details that an alert was taken without. */
  dropped?: Dropped;
  /** The four digits for the reporter, until the receipt takes them over. */
  pin?: string;
}

/** Stand for a hash in an action until the photo or voice message is uploaded. Stored items contain these values. */
export const photoPlaceholder = 'photo-of-this-deed';
export const voicePlaceholder = 'voice-of-this-deed';

/**
 * Stands in a path for the incident of an alert until a station has taken the alert and named the incident: what belongs to it
 * waits so long. In `of` of a later alert, which never waits, it is replaced likewise or left out. Stored items contain this value.
 */
export const incidentOf = (alert: string): string => `of-${alert}`;

/** Stands in `taken_back` for the event of an item until a station has named it, and waits so long. Stored items contain this value. */
export const eventOf = (item: string): string => `of-${item}`;

/** A note with a photo, a voice message and words, as far as there are any. */
export function enclosing(photo: Blob | undefined, voice: Blob | undefined, words = ''): Action {
  return { kind: 'note', ...(words ? { words } : {}), ...(photo ? { photo: photoPlaceholder } : {}), ...(voice ? { voice: voicePlaceholder } : {}) };
}
