import type { InputSettings, Place } from '../../../lib/api/api';

// The fields of the form for an input, and the parts of its URL.

export const minutesIn = { hours: 60, days: 24 * 60 };
/** As alerts.MaxInputSilence, in minutes. */
const maxSilence = 90 * minutesIn.days;

export interface Silence {
  amount: string;
  unit: keyof typeof minutesIn;
}

export interface Fields {
  name: string;
  station: string;
  category: string;
  place: Place;
  silence: Silence;
  topic: string;
}

/** Three decimals of an hour keep every minute that the command line may have set. */
export function silenceOf(minutes = 0): Silence {
  const unit = minutes > 0 && minutes % minutesIn.days === 0 ? 'days' : 'hours';
  return { amount: minutes ? String(Number((minutes / minutesIn[unit]).toFixed(3))) : '', unit };
}

/** 0 if nothing was typed; undefined if it is no time that a station accepts. An input method may type wide digits. */
export function minutesOf({ amount, unit }: Silence): number | undefined {
  const text = amount.normalize('NFKC').replace('\u3002', '.').trim();
  if (!text) return 0;
  const minutes = /^\d*\.?\d+$/.test(text) ? Math.round(Number(text) * minutesIn[unit]) : 0;
  return minutes >= 1 && minutes <= maxSilence ? minutes : undefined;
}

export function fieldsOf({ name = '', station = '', category = '', place, silent_minutes, topic = '' }: Partial<InputSettings>): Fields {
  return { name, station, category, place: { ...place }, silence: silenceOf(silent_minutes), topic };
}

/** undefined if the silence is wrong. The station checks the rest. */
export function settingsOf({ name, station, category, place, silence, topic }: Fields): InputSettings | undefined {
  const minutes = minutesOf(silence);
  if (minutes === undefined) return undefined;
  return { name, station, category, ...(Object.keys(place).length ? { place } : {}), ...(minutes ? { silent_minutes: minutes } : {}), ...(topic ? { topic } : {}) };
}

/** After somebody else's change: the fields that were changed here stay, and the others become the latest. */
export function rebased(typed: Fields, base: Fields, latest: Fields): Fields {
  const changed = (Object.keys(typed) as (keyof Fields)[]).filter((k) => JSON.stringify(typed[k]) !== JSON.stringify(base[k]));
  return { ...latest, ...Object.fromEntries(changed.map((k) => [k, typed[k]])) };
}

/** A URL as a camera's form asks for it; undefined if no other machine can reach it. */
export function partsOf(url: string | undefined): Record<'protocol' | 'host' | 'port' | 'path', string> | undefined {
  if (!url || !/^https?:\/\//.test(url)) return undefined; // a station without an address gives only the path
  const { protocol, hostname, port, pathname } = new URL(url);
  if (/^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname)) return undefined;
  const secure = protocol === 'https:';
  return { protocol: secure ? 'HTTPS' : 'HTTP', host: hostname.replace(/^\[|\]$/g, ''), port: port || (secure ? '443' : '80'), path: pathname };
}
