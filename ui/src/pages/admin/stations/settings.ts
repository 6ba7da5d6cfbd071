import type { BrokerLogin, SettingsForm, StationHealth, StationSettings, Submitted } from '../../../lib/api/api';
import type { Client } from '../../../lib/api/client';
import { isTrusted } from '../../../lib/session/stationdirectory';
import { type Key, say } from '../../../words/words.svelte';

export type Setting = keyof StationSettings;

export const budgets = ['sms_per_day', 'calls_per_day', 'per_warning', 'card_per_hour', 'card_per_day'] as const;
const allSettings: Setting[] = ['duty_number', 'voter', ...budgets, 'listen', 'broker'];

const pathOf = (station: string): string => `/v1/stations/${encodeURIComponent(station)}/settings`;

export const readSettings = (client: Client, station: string): Promise<SettingsForm> => client.get<SettingsForm>(pathOf(station));

/** Resolves to whether the settings are in force already. A number field that was emptied holds null, which is left out. */
export async function saveSettings(client: Client, station: string, was: StationSettings, all: StationSettings, login?: BrokerLogin): Promise<boolean> {
  const settings = Object.fromEntries(Object.entries<unknown>({ ...all }).filter(([, value]) => value !== null));
  return (await client.change<Submitted>(pathOf(station), { settings, was, login })).kept.recorded;
}

function dutyWords(s: StationHealth): string {
  if (isTrusted(s.kind)) return say(s.duty_post === s.name || s.written?.includes('duty_number') ? 'settings.duty.set' : 'settings.duty.none');
  const rings = s.duty_post && !s.outdated && (s.report?.modem ?? 'none') !== 'none';
  return rings ? say('settings.duty.of', { name: s.duty_post ?? '' }) : '';
}

/** What a card says of a station's vote and settings, as labels and words. */
export function settingFacts(s: StationHealth): [Key, string][] {
  const written = allSettings.filter((key) => s.written?.includes(key)).map((key) => say(`settings.${key}`));
  const facts: [Key, string][] = [
    ['vote', s.vote ? say(`vote.${s.vote}`) : ''],
    ['settings.duty_number', s.state === 'planned' ? '' : dutyWords(s)],
    ['settings.written', written.join(say('roll.and'))],
  ];
  return facts.filter(([, words]) => words);
}
