import type { Component } from 'svelte';
import type { Client } from '../../lib/api/client';
import type { Key } from '../../words/words.svelte';
import type { Registry } from './registry.svelte';

/** A tab of the office. Its screen is loaded when it is first opened. */
export interface Part {
  tab: Key;
  title: Key;
  load?: () => Promise<{ default: Component<{ client: Client; registry: Registry; readOnly?: boolean }> }>;
}

/** The first tab, which AdminDesk draws itself. */
export const people: Part = { tab: 'basemap.people', title: 'admin.title' };

export const parts: Part[] = [
  people,
  { tab: 'list.tab', title: 'list.title', load: () => import('./lists/ListPart.svelte') },
  { tab: 'villages.tab', title: 'villages.title', load: () => import('./villages/VillagesPart.svelte') },
  { tab: 'health.tab', title: 'health.title', load: () => import('./stations/StationsPart.svelte') },
  { tab: 'slips.tab', title: 'slips.title', load: () => import('./slips/SlipsPart.svelte') },
  { tab: 'rules.tab', title: 'rules.title', load: () => import('./rules/RulesPart.svelte') },
  { tab: 'basemap.map', title: 'basemap.has', load: () => import('./basemap/MapPart.svelte') },
  { tab: 'speaker.tab', title: 'speaker.title', load: () => import('./speaker/SpeakerPart.svelte') },
  { tab: 'inputs.tab', title: 'inputs.title', load: () => import('./inputs/InputsPart.svelte') },
  { tab: 'upgrade.tab', title: 'upgrade.title', load: () => import('./upgrades/UpgradesPart.svelte') },
  { tab: 'changes.tab', title: 'audit.title', load: () => import('./changes/AuditPart.svelte') },
];

/** The fragment of the page's address that names a tab. */
export const addressOf = (p: Part): string => `#${p.tab}`;

/** What follows a slash in the fragment is for the tab itself to read. */
export const partOf = (fragment: string): Part => parts.find((p) => addressOf(p) === fragment.split('/')[0]) ?? people;

/** Where the links to earlier tabs lead. */
const moved: Record<string, string> = { '#areas.tab': '#villages.tab/borders', '#streets.tab': '#villages.tab' };

/** The tab that the page's address names. An earlier address is replaced. */
export function addressedPart(): Part {
  if (moved[location.hash]) history.replaceState(null, '', moved[location.hash]);
  return partOf(location.hash);
}
