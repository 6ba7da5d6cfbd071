import type { Place, RaiseBody } from '../../lib/api/api';
import { forgetRead } from '../../lib/talk/conversation.svelte';
import type { Desk } from '../../lib/desk/desk.svelte';
import type { Item } from '../../lib/outbox/item';
import { device, readJSON, writeJSON } from '../../lib/browser/storage';
import { streetsAt, type Street } from '../../lib/geo/streets';
import { Visit, type Call } from '../kiosk/visit.svelte';
import { unplacedWords } from '../../lib/county/unplaced';
import { Where } from './where.svelte';

const offices = ['police_post', 'township_centre', 'county_centre'];
const key = 'hive.reports';
/** How long a phone lists a report, in ms: the follow-up call and the verdict come within weeks. */
const keptFor = 90 * 24 * 3600_000;

/**
 * Reports are what was reported from this phone. Unlike a kiosk it belongs to one person: nothing is cleared when nobody
 * touches it, and reports stay listed. What is sealed is listed only until its receipt or the page closes, since others may hold the phone
 * later; what is silent is never listed.
 */
export class Reports extends Visit {
  override readonly where = new Where();

  constructor(desk: Desk) {
    super(desk, 'hive.report');
    const open = new Set(this.calls.map((c) => c.id));
    const before = readJSON<Call[]>(device, key, []).filter((c) => !open.has(c.id) && Date.now() - c.made < keptFor);
    this.calls = [...before, ...this.calls];
  }

  override save(): void {
    super.save();
    const sealed = (c: Call): boolean => c.sealed ?? this.desk.county.category(c.category)?.sealed ?? true;
    // Without the county's tables nobody knows what is sealed: the list stays as it is.
    if (this.desk.county.categories.length) writeJSON(device, key, this.calls.filter((c) => !sealed(c)));
  }

  override get station(): string {
    return this.where.station || this.desk.session.station;
  }

  override get streets(): Street[] {
    const { place } = this.where;
    if (place?.grid || place?.lon !== undefined) return streetsAt(this.desk.county.grids, place);
    return this.asksVillage ? [] : super.streets;
  }

  /** Whether the page is that of a post or centre and has no code: its place says nothing about the reporter's. */
  get asksVillage(): boolean {
    const { county } = this.desk;
    return !this.where.code && offices.includes(county.stationOf(this.station)?.kind ?? '') && county.grids.grids.length > 0;
  }

  /** If the village was asked for in vain: a place that says so, or the post would pass for the scene. */
  get #unplaced(): { place?: Place } {
    const { grids, landmarks } = this.desk.county.grids;
    const { words = '', grid, lon } = this.where.place ?? {};
    // People leave out the last character of a village's name.
    const villages = grids.map((g) => g.village ?? g.name).map((name) => name.slice(0, Math.max(2, name.length - 1)));
    const named = [...villages, ...landmarks.map((l) => l.name)].some((name) => words.includes(name));
    return !this.asksVillage || grid || lon !== undefined || named ? {} : { place: { words: [words, unplacedWords].filter(Boolean).join(' · ') } };
  }

  override raise(more: Partial<RaiseBody> & { category: string }): Promise<Item> {
    const { place, station } = this.where;
    const unplaced = this.#unplaced;
    this.where.reset();
    return super.raise({ ...(place ? { place } : {}), ...(station ? { station } : {}), ...unplaced, ...more, source: 'resident' });
  }

  override tick(): void {
    // Nobody else comes after this person.
  }

  override dismiss(id: string): void {
    if (this.calls.some((c) => c.id === id && c.sealed)) this.forget(id);
    else this.home();
  }

  /** Removes a report from this phone; the incident goes on. */
  forget(id: string): void {
    forgetRead(this.calls.find((c) => c.id === id)?.incident ?? '');
    this.calls = this.calls.filter((c) => c.id !== id);
    this.home();
  }
}
