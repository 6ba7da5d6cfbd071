import { SvelteMap } from 'svelte/reactivity';
import type {
  Category,
  Cell,
  DeskNow,
  Coded,
  Grids,
  Mesh,
  Move,
  Member,
  Position,
  RoleOfCounty,
  RosterSlot,
  DeliveryStatus,
  ServerFrame,
  Similar,
  SimilarFound,
  Shown,
  Unit,
} from '../api/api';
import { withVillage } from '../geo/gridat';
import { BaseMap } from '../geo/basemap.svelte';
import { Batch } from '../time/batch';
import { isClosed } from '../incident/closed';
import { clock } from '../time/clock.svelte';
import { troubleKind } from '../incident/troubles';
import { learnNumber } from '../incident/number';
import { withKnownPlace } from './knownplace';
import { namedIn, People } from './people.svelte';
import { Stations, type Getter } from './stations.svelte';
import { Pages } from '../api/pages.svelte';
import type { ReadReason } from '../incident/reads';
import { learnCards } from '../../words/cards.svelte';
import { learnFormer } from '../../words/former.svelte';
import { learnRoles } from '../../words/roles.svelte';
import { say } from '../../words/words.svelte';
import { readJSON, device, writeJSON } from '../browser/storage';

/** The delivery status of one alarm: the nearest people, and how many are not listed. */
export interface DeliveryStatuses {
  people: DeliveryStatus[];
  more: number;
}

interface IncidentList {
  incidents: Shown[];
  more: boolean;
  incomplete?: boolean;
}

/** How soon a list that lacks closed incidents is requested again, in ms. */
const diskRetry = 1_000;

/** Stands for a name that is on its way from the station. */
const awaited = '…';

const tablesKey = 'hive.tables';

/** How long after the list of incidents the frames for a hello have arrived as well, in ms. */
const framesWithin = 3_000;

/** The data format from which on a station takes `shows` in a hello, and how many incidents it takes. */
const [formatShows, maxShows] = [14, 500];

/** The frames that come in bursts, and may wait a moment for others. */
const batched: ServerFrame['type'][] = ['incident', 'positions', 'board', 'receipts', 'roll'];

/** What the forms for a new alert need. Stored on the device, so that a page that opens offline can still raise one. */
type Tables = Pick<County, 'categories' | 'skills' | 'grids'>;

/** County is the page's copy of the county's state: updated by frames and requests, read by screens. */
export class County extends Stations {
  /** The person who is signed in. */
  me = $state('');
  readonly basemap = new BaseMap();
  categories = $state<Category[]>([]);
  skills = $state<Coded[]>([]);
  moves = $state.raw<Move[]>([]);
  grids = $state<Grids>({ version: 0, grids: [], landmarks: [], outlines: [], note: '' });
  readonly #gridNames = $derived(Object.fromEntries([...this.grids.grids.map((g) => [g.id, withVillage(g)]), ...(this.grids.named ?? []).map((g) => [g.id, g.name.zh])]) as Record<string, string>);
  /** Whether rules and stations are there: then the page's first view waits for nothing more. */
  readonly known = $derived(this.categories.length > 0 && this.stations.length > 0);
  readonly people = new People();
  /** Cells that were not merged into another; only these accept transfers. */
  cells = $state<Cell[]>([]);
  /** The state of the mesh as the station sees it now, and at the previous request. */
  mesh = $state<Mesh>();
  meshBefore = $state<Mesh>();
  /** Possible duplicates by incident; for dispatchers. */
  similar = $state.raw<Record<string, Similar[]>>({});
  incidents = new SvelteMap<string, Shown>();
  /** The earlier parts of long timelines and threads. */
  readonly pages = new Pages();
  /** Whether the station has older incidents than it listed, and whether closed ones were missing from the last list. */
  hasOlder = $state(false);
  incomplete = $state(false);
  positions = new SvelteMap<string, Position>();
  /** The people on duty by post, with what they are doing; for dispatchers. */
  units = $state<Unit[]>([]);
  /** Who holds the desk of each post; for dispatchers. */
  desks = $state<DeskNow[]>([]);
  /** The roster slots of the person signed in. */
  mySlots = $state<RosterSlot[]>([]);
  /** Delivery status by incident; only its dispatchers receive it. */
  deliveryStatuses = new SvelteMap<string, DeliveryStatuses>();
  /**
   * The incident whose delivery status was requested last. It is requested again after a reconnect, because frames carry
   * changes only.
   */
  deliveryStatusOf?: string;
  cursors: Record<string, string> = {};
  /** Incidents shown to the previous dispatcher that the station has not yet sent to the new one. */
  #inherited = new Set<string>();
  /** For each request under way, what frames have said of incidents since it began; null: withdrawn. */
  readonly #overtaking = new Set<Map<string, Shown | null>>();
  /** Whether loadAhead has succeeded. */
  #ahead: Promise<boolean> | undefined;
  readonly #frames = new Batch<ServerFrame>((frame) => this.apply(frame));

  constructor() {
    super();
    const kept = readJSON<Tables | null>(device, tablesKey, null);
    if (kept) [this.categories, this.skills, this.grids] = [kept.categories, kept.skills, kept.grids];
    learnCards(this.categories);
  }

  /** Applies frames in their order, those of a burst together. */
  receive(frame: ServerFrame): void {
    if (frame.type === 'incident') for (const since of this.#overtaking) since.set(frame.incident.id, frame.incident);
    if (batched.includes(frame.type)) return this.#frames.add(frame);
    this.catchUp();
    this.apply(frame);
  }

  /** Applies the frames that wait. It precedes every other change of incidents and cursors, which they would undo. */
  catchUp(): void {
    this.#frames.flush();
  }

  /** Applies a frame to the county's state; alarms and outbox handle the others. */
  apply(frame: ServerFrame): void {
    switch (frame.type) {
      case 'welcome':
        [this.station, this.me] = [frame.station, frame.session.id];
        for (const p of this.positions.values()) if (p.lag) this.positions.delete(p.person); // they come again, unless they have gone
        clock.set(frame.server_time, !frame.time_unknown);
        break;
      case 'pong':
        // The answer to a ping may have waited behind other frames, and would set the clock back.
        if (frame.time_changed) clock.set(frame.server_time, !frame.time_unknown);
        break;
      case 'incident':
        this.#put(frame.incident);
        if (frame.cursor) this.cursors[frame.cell] = frame.cursor;
        break;
      case 'positions':
        for (const p of frame.positions) {
          if (p.place) this.positions.set(p.person, { name: this.positions.get(p.person)?.name, ...p, place: p.place, lag: frame.lag });
          else this.positions.delete(p.person);
        }
        break;
      case 'board':
        this.units = frame.units;
        this.desks = frame.desks;
        void this.people.prepare([...frame.units.map((u) => u.person), ...frame.desks.flatMap((d) => [d.held?.by, d.incoming?.by, ...d.on.map((s) => s.person)])]);
        break;
      case 'stations':
        this.receiveStations(frame.stations);
        break;
      case 'roll':
        this.deliveryStatuses.set(frame.incident, { people: frame.people ?? [], more: frame.more ?? 0 });
        break;
    }
  }

  /** Loads the tables that frames do not carry. Incidents arrive by frames. */
  async load(from: Getter): Promise<void> {
    this.people.use(from);
    const ahead = this.#ahead;
    this.#ahead = undefined;
    if (!(await ahead)) await this.#loadTables(from);
    await this.loadStations(from);
  }

  /** Begins the next load with rules and territory, which need no session. */
  loadAhead(from: Getter): void {
    this.#ahead = this.#loadTables(from).then(() => true, () => false);
  }

  async #loadTables(from: Getter): Promise<void> {
    const [rules, grids] = await Promise.all([
      from.get<{ categories: Category[]; skills: Coded[]; moves: Move[]; roles?: RoleOfCounty[]; former?: Coded[] }>('/v1/rules'),
      from.get<Grids>('/v1/grids'),
    ]);
    this.categories = [...rules.categories].sort((a, b) => (a.order || 99) - (b.order || 99));
    learnCards(this.categories);
    learnRoles(rules.roles);
    learnFormer(rules.former, grids.former);
    this.skills = rules.skills;
    this.moves = rules.moves;
    this.grids = grids;
    writeJSON(device, tablesKey, { categories: this.categories, skills: this.skills, grids } satisfies Tables);
  }

  /** Loads cells and mesh state for a dispatcher's desk. */
  async loadMesh(from: Getter): Promise<void> {
    const [all, mesh] = await Promise.all([from.get<{ cells: Cell[] }>('/v1/cells'), from.get<Mesh>('/v1/mesh')]);
    this.cells = all.cells.filter((c) => !c.merged_into);
    this.meshBefore = this.mesh;
    this.mesh = mesh;
  }

  /** Loads possible duplicates among the open incidents, and what was merged into them. */
  async loadSimilar(from: Getter): Promise<void> {
    const { similar, merged = {} } = await from.get<{ similar: Record<string, Similar[] | null>; merged?: Record<string, string[]> }>('/v1/similar');
    this.similar = Object.fromEntries(Object.entries(similar).map(([id, list]) => [id, list ?? []]));
    for (const [into, ids] of Object.entries(merged)) if (ids.some((id) => !this.incidents.has(id))) await this.loadSimilarTo(from, into);
  }

  /** Loads the possible duplicates of one incident, and keeps those merged into it: a new connection gets no frames of them. */
  async loadSimilarTo(from: Getter, id: string): Promise<SimilarFound> {
    const found = await from.get<SimilarFound>(`/v1/incidents/${id}/similar`);
    for (const m of found.merged) if (!this.incidents.has(m.id)) this.#put(m);
    return found;
  }

  /** Loads the newest incidents, including closed ones: frames carry only open and changed ones. */
  async loadIncidents(from: Getter): Promise<void> {
    const page = await this.#list(from, 'limit=200');
    this.hasOlder = page.more;
    for (const i of page.incidents) if (!this.incidents.has(i.id) || this.#inherited.has(i.id)) this.#put(i);
  }

  /** Loads closed incidents that wait for this person to verify them or call the reporter. */
  async loadWaiting(from: Getter): Promise<void> {
    await this.#refresh(async () => (await this.#list(from, 'waiting=true&limit=200')).incidents);
  }

  /** Loads an incident by its eight-digit number. */
  async loadByNumber(from: Getter, number: string): Promise<void> {
    await this.#refresh(async () => (await this.#list(from, `number=${number}`)).incidents);
  }

  /** Requests a list, and once more if the station's disk was too slow for it. */
  async #list(from: Getter, query: string): Promise<IncidentList> {
    let page = await from.get<IncidentList>(`/v1/incidents?${query}`);
    if (page.incomplete) {
      await new Promise((resolve) => setTimeout(resolve, diskRetry));
      const again = await from.get<IncidentList>(`/v1/incidents?${query}`);
      page = { ...again, incidents: [...page.incidents, ...again.incidents] };
    }
    this.catchUp();
    this.incomplete = page.incomplete ?? false;
    return page;
  }

  /** An alarm has ended: removes the description of the person searched for, and returns the hashes of their photos. */
  removeDescription(incident: string): string[] {
    const i = this.incidents.get(incident);
    if (!i) return [];
    const { description, card, ...rest } = i;
    const { photo, ...words } = card;
    this.incidents.set(incident, { ...rest, card: words });
    return [description?.photo, photo].filter((h) => h !== undefined);
  }

  /** Removes an incident that this person may no longer see, and returns the hashes of its photos. */
  withdraw(incident: string): string[] {
    const photos = [...this.removeDescription(incident), ...(this.incidents.get(incident)?.photos ?? [])];
    this.incidents.delete(incident);
    for (const since of this.#overtaking) since.set(incident, null);
    this.pages.forget(incident);
    this.deliveryStatuses.delete(incident);
    return photos;
  }

  /**
   * The open incidents for a hello, so that the station withdraws those that were hidden meanwhile. Without cursors there
   * are none: that hello is valid at every station.
   */
  shows(): string[] {
    if (!this.knows(formatShows) || Object.keys(this.cursors).length === 0) return [];
    return [...this.incidents.values()].filter((i) => !isClosed(i)).map((i) => i.id).slice(-maxShows);
  }

  /** Another person takes over the desk: everything must be requested again with their permissions. */
  reloadAll(): void {
    this.catchUp();
    this.cursors = {};
    this.people.forgetNumbers();
    this.#inherited = new Set(this.incidents.keys());
  }

  /** Removes incidents that the new person may not see, once the list and the frames for the hello have arrived. */
  async dropUnseen(from: Getter): Promise<void> {
    if (this.#inherited.size === 0) return;
    await this.loadIncidents(from).catch(() => undefined);
    await new Promise((resolve) => setTimeout(resolve, framesWithin));
    this.catchUp();
    for (const id of this.#inherited) {
      this.incidents.delete(id);
      this.pages.forget(id);
    }
    this.#inherited.clear();
  }

  /** Loads one incident with all its fields. why: the reason of opening a sealed one. */
  async loadIncident(from: Getter, id: string, why?: ReadReason): Promise<void> {
    await this.#refresh(async () => [await from.get<Shown>(`/v1/incidents/${id}${why ? `?why=${why}` : ''}`)]);
  }

  /** Stores the incidents of a response. A frame that came meanwhile wins: it may be the newer, and is not sent again. */
  async #refresh(request: () => Promise<Shown[]>): Promise<void> {
    const since = new Map<string, Shown | null>();
    this.#overtaking.add(since);
    try {
      const loaded = await request();
      this.catchUp();
      for (const i of loaded) {
        const framed = since.get(i.id);
        if (framed !== null) this.#put(i);
        // Frames lack these fields, and do not say how a merged report goes on.
        if (framed && !i.goes_on) this.#put({ ...framed, led_to: i.led_to, kept: i.kept });
      }
    } finally {
      this.#overtaking.delete(since);
    }
  }

  /** Loads the delivery status of an incident; the station deletes it when the incident is archived. */
  async loadDeliveryStatus(from: Getter, id: string): Promise<void> {
    this.deliveryStatusOf = id;
    try {
      const r = await from.get<{ people: DeliveryStatus[]; more?: number }>(`/v1/incidents/${id}/roll`);
      this.deliveryStatuses.set(id, { people: r.people, more: r.more ?? 0 });
      void this.people.prepare(r.people.map((p) => p.person));
    } catch (e) {
      this.deliveryStatuses.delete(id);
      throw e;
    }
  }

  /** Loads when this person is on duty by the roster, shown beside the duty switch. */
  async loadMySlots(from: Getter): Promise<void> {
    this.mySlots = (await from.get<{ slots: RosterSlot[] }>('/v1/roster/mine')).slots;
  }

  person(id: string | undefined): Member | undefined {
    return this.people.member(id);
  }

  /** A person's name, distinct from namesakes; a kiosk has the name of its station. given: the name that came with the id. */
  nameOf(id: string | undefined, given?: string): string {
    if (!id) return given ?? '';
    if (id.startsWith('resident:')) return say(isCall(id) ? 'source.call' : 'source.resident');
    if (id.startsWith('alias:')) return say('name.alias');
    if (id.startsWith('input:')) return say('name.input');
    if (id.startsWith('kiosk:')) return this.stationName(id.slice('kiosk:'.length));
    const name = this.people.name(id, this.homes);
    if (given && !this.person(id)?.name) return given;
    return name === undefined ? awaited : (name ?? say('name.person'));
  }

  /** A grid's name; its id if the territory does not have it. Bound, so that it can be passed to placeWords. */
  readonly gridName = (id: string): string => this.#gridNames[id] ?? id;

  /** The cells that an incident of this one can be transferred to. */
  otherCells(id: string): Cell[] {
    return this.cells.filter((c) => c.cell !== id);
  }

  category(id: string): Category | undefined {
    return this.categories.find((c) => c.id === id);
  }

  #put(shown: Shown): void {
    if (troubleKind(shown)) return; // an admin has these on his own page, also if he works at a desk
    this.#inherited.delete(shown.id);
    learnNumber(shown.id);
    void this.people.prepare(namedIn(shown));
    const before = this.incidents.get(shown.id);
    const whose = shown.jurisdiction ?? before?.jurisdiction; // frames do not carry it
    this.pages.follow(before, shown);
    if (shown.status === 'archived') this.deliveryStatuses.delete(shown.id);
    this.incidents.set(shown.id, { ...withKnownPlace(shown, before), ...(whose ? { jurisdiction: whose } : {}) });
  }
}

/** Who rang a station's number has no id of a person, but one with these prefixes. */
export const isMissedCall = (by: string | undefined): boolean => by?.startsWith('resident:missed:') ?? false;
export const isCall = (by: string | undefined): boolean => isMissedCall(by) || (by?.startsWith('resident:lifeline:') ?? false);
