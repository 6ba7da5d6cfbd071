import { untrack } from 'svelte';
import type { Category, Coded, Grant, Grids, Invitation, Kept, Member, MemberDetail, RoleOfCounty, StationInfo, Submitted } from '../../lib/api';
import { Problem, type Client } from '../../lib/client';
import { newID } from '../../lib/ids';
import { learnRoles } from '../../words/roles.svelte';
import { say } from '../../words/words.svelte';

/** The fields of the person form. */
export interface Draft {
  home: string;
  name: string;
  phone: string;
  grants: Grant[];
  skills: string[];
  /** The home address of somebody whose call is a call for help; empty: not signed up. */
  lifeline: string;
}

/** The result of the last change. */
export type Outcome =
  | { state: 'none' }
  | { state: 'sending' }
  | { state: 'waiting' } // accepted, but not on the record yet
  | { state: 'done' }
  | { state: 'older'; stations: string[] } // blocked by stations with an older version
  | { state: 'refused'; error: unknown };

/** How many people a list shows; beyond that, search. */
export const maxShown = 200;
/** How often a change is looked for on the record, in ms, and how many times. */
const checkEvery = 2_000;
const maxChecks = 150;

/** Registry reads and changes the county's people for an admin. */
export class Registry {
  people = $state.raw<Member[]>([]);
  /** Those with a box, then the villages and stations without one. */
  stations = $state.raw<StationInfo[]>([]);
  categories = $state.raw<Category[]>([]);
  skills = $state.raw<Coded[]>([]);
  areas = $state.raw<{ id: string; name: string }[]>([]);
  outcome = $state.raw<Outcome>({ state: 'none' });
  /** Why the last refresh failed. */
  trouble = $state.raw<unknown>();
  /** Counts the times that changes were recorded after a long wait. The open tab then reads its own data again. */
  caughtUp = $state(0);
  /** Repeats the change that older stations blocked, without them. */
  #retry: ((passOver: string[]) => Promise<void>) | undefined;
  #last = 0;
  /** A search looks up every person's station. */
  #names = $derived(distinctNames(this.stations));

  constructor(private readonly client: Client) {}

  async load(): Promise<void> {
    const { client } = this;
    const [people, stations, rules, territory] = await Promise.all([
      client.get<{ people: Member[] }>('/v1/people'),
      client.get<{ stations: StationInfo[]; planned?: StationInfo[] }>('/v1/stations'),
      client.get<{ categories: Category[]; skills: Coded[]; roles?: RoleOfCounty[] }>('/v1/rules'),
      client.get<Grids>('/v1/grids'),
    ]);
    this.people = people.people;
    this.stations = [...stations.stations, ...(stations.planned ?? [])];
    this.categories = rules.categories;
    this.skills = rules.skills;
    learnRoles(rules.roles);
    const outlines = territory.outlines.filter((o) => o.kind === 'township' || o.kind === 'village');
    const all = [...outlines, ...territory.grids].map(({ id, name }) => ({ id, name }));
    this.areas = all.filter((a, k) => all.findIndex((b) => b.id === a.id) === k);
  }

  /** Loads, and keeps the error for the page to show. */
  async refresh(): Promise<void> {
    this.trouble = undefined;
    await this.load().catch((e: unknown) => (this.trouble = e));
  }

  /** Calls read now, and whenever changes were recorded after a long wait. For use while a tab is created. */
  follow(read: () => unknown): void {
    $effect(() => {
      void this.caughtUp;
      untrack(read);
    });
  }

  one(id: string): Promise<MemberDetail> {
    return this.client.get<MemberDetail>(`/v1/people/${id}`);
  }

  /** Adds a person; returns the id once a station has accepted it. */
  async add(draft: Draft): Promise<string | undefined> {
    const id = newID();
    return this.#change((pass) => this.client.change(`/v1/people`, { ...draft, id, ...pass }), (m) => m !== undefined);
  }

  /** Changes a person. version is the one that the form shows: the station refuses the change if it no longer holds. */
  change(id: string, fields: Partial<Draft>, version?: string): Promise<string | undefined> {
    const change = newID();
    return this.#change(
      (pass) => this.client.change(`/v1/people/${id}`, { ...fields, id: change, ...(version ? { version } : {}), ...pass }),
      (m) => m !== undefined && holds(m, fields),
    );
  }

  /** Deletes a person: name and number are erased at every station. */
  remove(id: string): Promise<string | undefined> {
    const change = newID();
    return this.#change((pass) => this.client.change(`/v1/people/${id}`, { remove: true, id: change, ...pass }), (m) => m === undefined);
  }

  /** Revokes at once: the whole person, some roles, a device, or all sessions. */
  end(id: string, what: { roles?: string[]; device?: string; sign_out?: boolean }): Promise<string | undefined> {
    const change = newID();
    return this.#change((pass) => this.client.change(`/v1/people/${id}/end`, { ...what, id: change, ...pass }), () => true);
  }

  invite(id: string): Promise<Invitation> {
    return this.client.post<Invitation>(`/v1/people/${id}/invitation`, {});
  }

  /** Repeats the blocked change without the given stations, which are gone for good. */
  async passOver(stations: string[]): Promise<void> {
    await this.#retry?.(stations);
  }

  /** Those who still serve although their village was removed, by a post that had not heard of them. */
  get withoutHome(): Member[] {
    return this.people.filter((m) => !m.ended && !this.#names.has(m.home));
  }

  /** People who have left may be of a village that was removed since. */
  stationName(id: string): string {
    return this.#names.get(id) ?? (id && say('villages.removed'));
  }

  async #change(
    send: (pass: { pass_over?: string[] }) => Promise<Submitted & { person: string }>,
    there: (m: Member | undefined) => boolean,
    pass: string[] = [],
  ): Promise<string | undefined> {
    const mine = ++this.#last;
    this.outcome = { state: 'sending' };
    try {
      const taken = await send(pass.length ? { pass_over: pass } : {});
      this.outcome = { state: 'waiting' };
      void this.#watch(mine, taken.person, there, taken.kept);
      return taken.person;
    } catch (e) {
      const stations = e instanceof Problem && e.body.code === 'older_stations' ? (e.body.known ?? []) : undefined;
      if (isOutdated(e)) await this.load().catch(() => undefined);
      this.outcome = stations ? { state: 'older', stations } : { state: 'refused', error: e };
      this.#retry = async (over) => void (await this.#change(send, there, over));
      return undefined;
    }
  }

  /** Polls until the change is on the record. */
  async #watch(mine: number, id: string, there: (m: Member | undefined) => boolean, kept: Kept): Promise<void> {
    for (let k = 0; k < maxChecks && mine === this.#last; k++) {
      const list = await this.client.get<{ people: Member[] }>('/v1/people').catch(() => undefined);
      if (list && mine === this.#last) {
        const homes = new Set([...this.#names.keys(), ...this.people.map((m) => m.home)]);
        this.people = list.people;
        if (list.people.some((m) => !homes.has(m.home))) void this.load().catch(() => undefined); // another admin has added a village
        if ((kept.recorded || k > 0) && there(list.people.find((m) => m.id === id))) {
          this.outcome = { state: 'done' };
          return;
        }
      }
      await new Promise((resolve) => setTimeout(resolve, k === 0 ? checkEvery / 4 : checkEvery));
    }
  }
}

/** The names of stations by id, with the township where several have one name. */
function distinctNames(stations: StationInfo[]): Map<string, string> {
  const count = stations.reduce((n, s) => n.set(s.name, (n.get(s.name) ?? 0) + 1), new Map<string, number>());
  return new Map(stations.map(({ id, name, township }) => [id, township && count.get(name) !== 1 ? say('villages.of', { name, township }) : name]));
}

/** Whether a change was refused because somebody else had changed the person. */
export const isOutdated = (e: unknown): boolean => e instanceof Problem && e.body.code === 'person_changed';

/** Whether a person has the values of a change. */
function holds(m: Member, fields: Partial<Draft>): boolean {
  if (fields.name !== undefined && m.name !== fields.name) return false;
  if (fields.phone !== undefined && (m.phone ?? '') !== fields.phone) return false;
  if (fields.lifeline !== undefined && (m.lifeline ?? '') !== fields.lifeline) return false;
  if (fields.home !== undefined && m.home !== fields.home) return false;
  if (fields.skills && [...fields.skills].sort().join() !== [...(m.skills ?? [])].sort().join()) return false;
  return !fields.grants || fields.grants.map((g) => g.role).sort().join() === (m.grants ?? []).map((g) => g.role).sort().join();
}

/** People whose name, number, role or station contains every word of the search. */
export function found(people: Member[], search: string, station: string, words: (m: Member) => string): Member[] {
  const asked = search.toLowerCase().split(/\s+/).filter(Boolean);
  return people.filter((m) => {
    if (station && m.home !== station) return false;
    if (asked.length === 0) return true;
    const text = `${m.name} ${m.phone ?? ''} ${words(m)}`.toLowerCase();
    return asked.every((w) => text.includes(w));
  });
}

/** Groups people by home station, in the county's order of stations. */
export function byStation(people: Member[], stations: Pick<StationInfo, 'id'>[]): [string, Member[]][] {
  const order = new Map(stations.map((s, k) => [s.id, k]));
  const groups = new Map<string, Member[]>();
  for (const m of people) {
    const group = groups.get(m.home);
    if (group) group.push(m);
    else groups.set(m.home, [m]);
  }
  return [...groups].sort(([a], [b]) => (order.get(a) ?? 1e9) - (order.get(b) ?? 1e9));
}

/** The first people of the groups. A group that is cut keeps its true size. */
export function firstOf(groups: [string, Member[]][], room: number): { home: string; members: Member[]; size: number }[] {
  return groups.flatMap(([home, all]) => {
    const members = all.slice(0, room);
    room -= members.length;
    return members.length ? [{ home, members, size: all.length }] : [];
  });
}
