import { untrack } from 'svelte';
import type { Category, Coded, Grant, HomeCount, Invitation, Kept, Member, MemberDetail, NamedArea, NamesResponse, RegisterResponse, RoleOfCounty, StationInfo, Submitted, Unrung, UnrungRequest, UnrungResponse } from '../../lib/api/api';
import { Problem, type Client } from '../../lib/api/client';
import { newID } from '../../lib/browser/ids';
import { markAmong, nameKey } from '../../words/people';
import { learnRoles, roleWords } from '../../words/roles.svelte';
import { say } from '../../words/words.svelte';
import type { FactorProof } from '../../lib/session/secondfactor.svelte';
import { touchKey } from '../../lib/session/securitykey';
import { branches } from './tree';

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
const maxShown = 200;
/** How often a change is looked for on the record, in ms, and how many times. */
const checkEvery = 2_000;
const maxChecks = 150;

/** Registry reads and changes the county's people for an admin. */
export class Registry {
  /** The first people who match the search, and how many do at each home. */
  found = $state.raw<RegisterResponse>({ people: [], homes: [] });
  /** How many people each home has. */
  homes = $state.raw<HomeCount[]>([]);
  /** Whose sheet is open; the empty id stands for a new person. */
  chosenID = $state<string>();
  chosen = $state.raw<Member>();
  /** Those with a box, then the villages and stations without one. */
  stations = $state.raw<StationInfo[]>([]);
  categories = $state.raw<Category[]>([]);
  skills = $state.raw<Coded[]>([]);
  #tree = $state.raw<{ version: number; areas: NamedArea[] }>({ version: 0, areas: [] });
  /** The county's townships, villages, grids and streets, and the version of the territory that has them. */
  readonly areas = $derived(branches(this.#tree.areas));
  readonly version = $derived(this.#tree.version);
  outcome = $state.raw<Outcome>({ state: 'none' });
  /** Why the last refresh failed. */
  trouble = $state.raw<unknown>();
  /** Counts the times that changes were recorded after a long wait. The open tab then reads its own data again. */
  caughtUp = $state(0);
  /** Repeats the change that older stations blocked, without them. */
  #retry: ((passOver: string[]) => Promise<void>) | undefined;
  #last = 0;
  #query = { q: '', home: '' };
  /** Counts the requests for the list; only the answer to the last one is shown. */
  #searches = 0;
  #names = $derived(distinctNames(this.stations));

  constructor(private readonly client: Client) {}

  async load(): Promise<void> {
    const { client } = this;
    const [stations, rules] = await Promise.all([
      client.get<{ stations: StationInfo[]; planned?: StationInfo[] }>('/v1/stations'),
      client.get<{ categories: Category[]; skills: Coded[]; roles?: RoleOfCounty[] }>('/v1/rules'),
      this.loadTree(),
      this.#loadPeople(),
    ]);
    this.stations = [...stations.stations, ...(stations.planned ?? [])];
    this.categories = rules.categories;
    this.skills = rules.skills;
    learnRoles(rules.roles);
  }

  async loadTree(): Promise<void> {
    this.#tree = await this.client.get('/v1/areas');
  }

  /** Shows the people of a home, or of all, whose name, number, role or station contains every word. */
  async search(q: string, home: string): Promise<void> {
    if (q === this.#query.q && home === this.#query.home) return;
    [this.#query, this.trouble] = [{ q, home }, undefined];
    await this.#loadFound().catch((e: unknown) => (this.trouble = e));
  }

  choose(id: string | undefined, member = this.found.people.find((m) => m.id === id)): void {
    [this.chosenID, this.chosen] = [id, member];
  }

  async #loadPeople(): Promise<void> {
    const counted = this.#find({ limit: '0' }).then(({ homes }) => (this.homes = homes));
    await Promise.all([counted, this.#loadFound(), this.chosenID && this.#lookUp(this.chosenID)]);
  }

  async #loadFound(): Promise<void> {
    const mine = ++this.#searches;
    const found = await this.#find({ ...this.#query, limit: String(maxShown) });
    if (mine === this.#searches) this.found = found;
  }

  #find(query: Record<string, string>): Promise<RegisterResponse> {
    return this.client.get<RegisterResponse>(`/v1/register?${new URLSearchParams(query)}`);
  }

  /** Requests a person's row of the list; an open sheet follows it. Unlike one, this does not enter the log of reads. */
  async #lookUp(id: string): Promise<Member | undefined> {
    const [member] = (await this.client.get<NamesResponse>(`/v1/names?id=${encodeURIComponent(id)}`)).people;
    if (id === this.chosenID) this.chosen = member;
    return member;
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

  /** Who would lose a push address by a change of a person; undefined if the station could not say. */
  unrung(id: string, change: UnrungRequest): Promise<Unrung[] | undefined> {
    return this.client.post<UnrungResponse>(`/v1/people/${id}/unrung`, change).then(
      (answer) => answer.people,
      () => undefined,
    );
  }

  invite(id: string, proof: object = {}): Promise<Invitation> {
    return this.client.post<Invitation>(`/v1/people/${id}/invitation`, proof);
  }

  /** Invites the person who is signed in, with password and code, or without a password with the security key. */
  async inviteSelf(id: string, login: string, password?: string, factor?: FactorProof): Promise<Invitation> {
    return this.invite(id, password === undefined ? { assertion: await touchKey(this.client, login) } : { current_password: password, ...factor });
  }

  /** Repeats the blocked change without the given stations, which are gone for good. */
  async passOver(stations: string[]): Promise<void> {
    await this.#retry?.(stations);
  }

  /** The villages that were removed although people still serve there, by a post that had not heard of them. */
  get #removedHomes(): HomeCount[] {
    return this.stations.length ? this.homes.filter((h) => serving(h) > 0 && !this.#names.has(h.home)) : [];
  }

  /** How many people need another home. */
  get withoutHome(): number {
    return this.#removedHomes.reduce((n, h) => n + serving(h), 0);
  }

  /** Opens the first of them. */
  async chooseWithoutHome(): Promise<void> {
    const [at] = this.#removedHomes;
    if (!at) return;
    try {
      const member = (await this.#find({ home: at.home, limit: String((at.ended ?? 0) + 1) })).people.find((m) => !m.ended);
      this.choose(member?.id, member);
    } catch (e) {
      this.trouble = e;
    }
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
      const arrived = await this.#lookUp(id).then(there, () => false);
      if (arrived && (kept.recorded || k > 0)) {
        const known = new Set([...this.#names.keys(), ...this.homes.map((h) => h.home)]);
        await this.#loadPeople().catch((e: unknown) => (this.trouble = e));
        if (this.homes.some((h) => !known.has(h.home))) void this.load().catch(() => undefined); // another admin has added a village
        if (mine === this.#last) this.outcome = { state: 'done' };
        return;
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

/** What all spellings of a telephone number share: the station does not show it as it was typed. */
const nationalDigits = (phone: string): string => phone.normalize('NFKC').replace(/\D/g, '').replace(/^0*(86)?0*/, '');

/** Whether a person has the values of a change. */
function holds(m: Member, fields: Partial<Draft>): boolean {
  if (fields.name !== undefined && m.name !== fields.name) return false;
  if (fields.phone !== undefined && nationalDigits(m.phone ?? '') !== nationalDigits(fields.phone)) return false;
  if (fields.lifeline !== undefined && (m.lifeline ?? '') !== fields.lifeline) return false;
  if (fields.home !== undefined && m.home !== fields.home) return false;
  if (fields.skills && [...fields.skills].sort().join() !== [...(m.skills ?? [])].sort().join()) return false;
  return !fields.grants || fields.grants.map((g) => g.role).sort().join() === (m.grants ?? []).map((g) => g.role).sort().join();
}

const serving = (h: HomeCount): number => h.people - (h.ended ?? 0);

/** Groups the people found by home, in the order in which they were found. A group that is cut keeps its true size. */
export function byHome({ people, homes }: RegisterResponse): { home: string; members: Member[]; size: number }[] {
  const sizes = new Map(homes.map((h) => [h.home, h.people]));
  return [...new Set(people.map((m) => m.home))].map((home) => ({ home, members: people.filter((m) => m.home === home), size: sizes.get(home) ?? 0 }));
}

/** What a row says beside the name: the roles, and a mark if another row of its group would read the same. */
export function rowWords(m: Member, group: readonly Member[]): string {
  const roles = (p: Member): string => (p.ended ? say('admin.ended') : roleWords(p.roles));
  const same = group.filter((o) => nameKey(o) === nameKey(m) && roles(o) === roles(m));
  return [roles(m), markAmong(m, same)].filter(Boolean).join(' · ');
}
