import { device, readJSON, writeJSON } from '../browser/storage';

export const walksKey = 'hive.walks';

/** By person and incident. */
export type Stored = Record<string, Record<string, { agreed: boolean; until: number; ground: string }>>;

/** Replaces one person's stored walks, and deletes everybody's that are too old. */
export function store(person: string, own: Stored[string]): void {
  const all: Stored = {};
  for (const [who, walks] of Object.entries({ ...readJSON<Stored>(device, walksKey, {}), [person]: own })) {
    const left = Object.entries(walks).filter(([, w]) => w.until > Date.now());
    if (left.length) all[who] = Object.fromEntries(left);
  }
  if (Object.keys(all).length) writeJSON(device, walksKey, all);
  else device.drop(walksKey);
}

/** Deletes the ground of somebody who leaves this device. */
export const forgetWalks = (person = ''): void => store(person, {});
