import { nameKey, namesOf, type Named } from '../../words/people';
import type { Member, NamesResponse, RegisterResponse, Shown, StaffingResponse, StationInfo } from '../api/api';
import { Problem } from '../api/client';
import { Lookup } from '../api/lookup.svelte';

interface Getter {
  get<T>(path: string): Promise<T>;
}

/** What a page knows of one person. */
interface Entry {
  /** Absent for somebody who has left. */
  member?: Member;
  /** The person, and the namesakes to be told from. */
  named: Named[];
}

/** The longest id of a person; a longer text names nobody. */
const maxID = 64;
/** The most people that one home has. */
const maxAtHome = 5_000;
/** Of so many of an incident's last events the names are requested before it is opened. */
const preparedLines = 50;

/** People is what a page knows of the county's people: those whom it shows. A county has too many to load them all. */
export class People {
  /** The people of the user's own village, if he may let their phones in. */
  neighbours = $state.raw<Member[]>([]);
  #connect: (from: Getter) => void = () => undefined;
  /** Names are read before the page has a session; their requests wait for it. */
  #from = new Promise<Getter>((resolve) => (this.#connect = resolve));
  readonly #entries = new Lookup((ids) => this.#requestEntries(ids));
  /** Roles by place; see placeKey. */
  readonly #staffing = new Lookup((places) => this.#requestStaffing(places));

  /** Sets where people are requested from, and requests those again who are shown. */
  use(from: Getter): void {
    this.#connect(from);
    this.#from = Promise.resolve(from);
    this.refresh();
  }

  refresh(): void {
    this.#entries.refresh();
    this.#staffing.refresh();
  }

  /** Another person takes over the desk, who may see fewer numbers. */
  forgetNumbers(): void {
    this.#entries.change(({ member, named }) => ({ ...(member && { member: { ...member, phone: '' } }), named: named.map((p) => ({ ...p, phone: '' })) }));
    this.refresh();
  }

  member(id: string | undefined): Member | undefined {
    return isRegistered(id) ? this.#entries.get(id)?.member : undefined;
  }

  /** False until the station has answered. */
  hasLeft(id: string): boolean {
    const entry = isRegistered(id) && this.#entries.get(id);
    return entry ? !entry.member : false;
  }

  /** A person's name, distinct from namesakes; null if the station tells of no such person, undefined until it has answered. */
  name(id: string, homes: readonly StationInfo[]): string | null | undefined {
    const entry = isRegistered(id) ? this.#entries.get(id) : null;
    return entry && namesOf(entry.named, homes).get(id);
  }

  /** Requests names before they are shown. A list that awaits this appears with its names. */
  prepare(ids: readonly (string | undefined)[]): Promise<void> {
    return this.#entries.prepare(ids.filter(isRegistered));
  }

  /** The roles of the people of a home or grid; undefined until the station has answered. */
  rolesAt(kind: PlaceKind, id: string): readonly string[] | undefined {
    const roles = this.#staffing.get(placeKey(kind, id));
    return roles === null ? [] : roles;
  }

  async loadNeighbours(home: string): Promise<void> {
    this.neighbours = (await this.search({ home, limit: String(maxAtHome) })).people;
  }

  /** Searches at the station. One with an older version returns everybody. */
  async search(query: Record<string, string>): Promise<{ people: Member[]; more: boolean }> {
    const { people = [], homes = [] } = await this.#get<RegisterResponse>(`/v1/register?${new URLSearchParams(query)}`);
    return { people, more: homes.reduce((n, h) => n + h.people, 0) > people.length };
  }

  async #requestEntries(ids: string[]): Promise<Map<string, Entry>> {
    const { people = [], former = [], namesakes = [] } = await this.#get<NamesResponse>(`/v1/names?id=${listed(ids)}`);
    const byName = new Map<string, Named[]>();
    for (const p of [...people, ...former, ...namesakes]) if (p.name) addTo(byName, nameKey(p), p);
    const named = (p: Named): Named[] => byName.get(nameKey(p)) ?? [p];
    return new Map([...people.map((p): [string, Entry] => [p.id, { member: p, named: named(p) }]), ...former.map((p): [string, Entry] => [p.id, { named: named(p) }])]);
  }

  async #requestStaffing(places: string[]): Promise<Map<string, string[]>> {
    const of = (kind: PlaceKind): string => listed(places.filter((p) => p.startsWith(placeKey(kind, ''))).map((p) => p.slice(placeKey(kind, '').length)));
    const { homes = {}, grids = {}, people = [] } = await this.#get<StaffingResponse>(`/v1/staffing?home=${of('home')}&grid=${of('grid')}`);
    const roles = new Map<string, string[]>();
    for (const [id, list] of Object.entries(homes)) roles.set(placeKey('home', id), list ?? []);
    for (const [id, list] of Object.entries(grids)) roles.set(placeKey('grid', id), list ?? []);
    for (const p of people) for (const key of [placeKey('home', p.home), ...(p.grids ?? []).map((g) => placeKey('grid', g))]) addTo(roles, key, ...p.roles);
    return roles;
  }

  /** A station with an older version has only the whole list, and that is returned instead. */
  async #get<T>(path: string): Promise<Partial<T> & { people?: Member[] }> {
    const from = await this.#from;
    try {
      return await from.get(path);
    } catch (e) {
      if (e instanceof Problem && e.status === 404) return from.get('/v1/people');
      throw e;
    }
  }
}

export type PlaceKind = 'home' | 'grid';

const placeKey = (kind: PlaceKind, id: string): string => `${kind} ${id}`;

const listed = (ids: string[]): string => ids.map(encodeURIComponent).join();

const isRegistered = (id: string | undefined): id is string => id !== undefined && id !== '' && id.length <= maxID && !/^(resident|kiosk|input|alias):|,/.test(id);

function addTo<T>(lists: Map<string, T[]>, key: string, ...items: T[]): void {
  const list = lists.get(key);
  if (list) list.push(...items);
  else lists.set(key, items);
}

/** The people whom a screen names when the incident is opened. Somebody who sees no timeline is only told who calls for support. */
export function namedIn(i: Shown): (string | undefined)[] {
  const calling = (i.support ?? []).map((s) => s.by);
  if (!i.timeline) return calling;
  const lines = i.timeline.slice(-preparedLines).map((l) => l.by);
  const working = [...(i.answers ?? []), ...(i.assigned ?? []), ...(i.turns ?? [])].map((a) => a.person).concat((i.turns ?? []).flatMap((t) => t.informants ?? []));
  return [...calling, i.raised_by, i.acknowledged?.by, ...working, ...lines, ...(i.jurisdiction?.people ?? [])];
}

/** Somebody among those who come. With full access the incident names them, also those whom the list of people does not tell. */
export const responderOf = (i: Pick<Shown, 'responders'>, id: string | undefined): NonNullable<Shown['responders']>[number] | undefined =>
  id ? i.responders?.find((r) => r.person === id) : undefined;
