import type { Action, EventResponse, Hello, Place, RaiseBody, ServerFrame, Shown, Step } from '../api/api';
import { Alarms, type Ringing } from '../duty/alarms.svelte';
import { Bell } from '../session/bell.svelte';
import { CheckIns } from '../duty/checkins.svelte';
import { Client } from '../api/client';
import { County } from '../county/county.svelte';
import { deciding } from '../incident/decisions';
import { forgetDrafts } from '../outbox/draft.svelte';
import { Feed } from '../api/feed.svelte';
import { deviceID, newID } from '../browser/ids';
import { NewDevices } from '../session/newdevices.svelte';
import { enclosing, incidentOf, type Item } from '../outbox/item';
import { Outbox } from '../outbox/outbox.svelte';
import { formatTravel } from '../geo/eta';
import { pointOf } from '../geo/geo';
import { sentTo } from '../duty/ownactions';
import { OwnStatus } from '../duty/ownstatus.svelte';
import { isUnderWay } from '../incident/participation';
import { Photos } from '../outbox/photos.svelte';
import { Renewal } from '../browser/renewal.svelte';
import type { Page } from '../browser/pages.gen';
import { dispatchRoles, has, vouchingRoles, type Session } from '../session/session.svelte';
import { Sound, type Tone } from '../sound/sound.svelte';
import { forgetSector } from '../duty/ownsector';
import { forgetTasks } from '../duty/owntasks';
import { forgetWalks } from '../duty/storedwalks';
import { forgetWarnings } from '../duty/warningnotes';
import { reasonOf } from '../../words/reason';
import { say } from '../../words/words.svelte';
import { poll } from '../time/poll';

/** Whether both people are dispatchers and see the same incidents, so that one can take over the other's list. */
const sameDesk = (a: Desk, session: Session): boolean => has(a.session.person, dispatchRoles) && has(session.person, dispatchRoles);

/** A decision made here that lost to another one, shown until the person dismisses it. */
export interface Notice {
  id: string;
  incident: string;
  reason: string;
  code: string;
  by?: string;
  at?: string;
  missing?: string[];
}

/** How often stations and people are refreshed, in ms. */
const stationsEvery = 30_000;

/** The same for stations on a phone. Frames tell of every change but villages without a box, and the list of 400 has 84 KB. */
const phoneStationsEvery = 1_800_000;
/** How often a dispatcher's desk refreshes the mesh state, in ms. */
const meshEvery = 10_000;

/** After a change of the versioned config, pages reload it spread over so many ms. */
const reloadWithin = 2_000;

/** How soon failed tables are requested again, in ms: without them nothing can be raised here. */
const tablesRetry = 2_000;

/** Desk connects the parts of a page: session, feed, county state, alarms and outbox. */
export class Desk {
  readonly county: County;
  readonly sound: Sound;
  readonly client: Client;
  readonly feed: Feed;
  readonly outbox: Outbox;
  readonly photos: Photos;
  readonly alarms: Alarms;
  readonly own: OwnStatus;
  readonly bell: Bell;
  readonly checkIns: CheckIns;
  readonly renewal = new Renewal();
  readonly newDevices = new NewDevices();
  notices = $state<Notice[]>([]);
  /** Incidents that were taken from this person's department before it had reacted, until he has read that. */
  unreferred = $state.raw<Pick<Shown, 'id' | 'category'>[]>([]);
  /** Counts the frames which say that a warning was sent, changed or ended. */
  warningFrames = $state(0);
  /** The tones that this person's warnings want now, by name. */
  warningTones = $state.raw<[string, Tone][]>([]);
  /** One device id for each person and kind of page: five roles in one browser are five devices. */
  readonly #device: string;
  /** Why loading the tables failed; empty if they are loaded. */
  trouble = $state('');
  /** The sign-in dialog is open, for another person or to renew the session. */
  changing = $state(false);
  /** Resolves with the first welcome. */
  readonly connected: Promise<void>;
  #acted = false;
  #welcomed: () => void = () => undefined;
  #retryTimer?: ReturnType<typeof setTimeout>;
  /** These also run in a hidden tab: the connection and the warnings depend on what they read. */
  #timers: ReturnType<typeof setInterval>[] = [];
  #stopPolling?: () => void;

  /** Desks of one page share its audio. A desk that replaces another one keeps the county state on the screen. */
  constructor(
    readonly page: Page,
    readonly session: Session,
    sound = new Sound(),
    before?: Desk,
  ) {
    this.sound = sound;
    this.bell = new Bell(session);
    this.connected = new Promise((resolve) => (this.#welcomed = resolve));
    this.county = before && sameDesk(before, session) ? before.county : new County();
    if (before) this.county.reloadAll();
    this.feed = new Feed({
      stations: () => this.#stations(),
      ensureToken: (base) => session.ensureToken(base),
      hello: () => this.#hello(),
      onFrame: (f) => this.#onFrame(f),
      onSessionEnded: () => this.#onSessionEnded(),
      // A hello without cursors requests everything again and is always valid.
      onBadHello: () => (this.county.cursors = {}),
    });
    this.client = new Client(
      () => this.feed.base,
      () => this.session.tokenFor(this.feed.base),
      (reading) => this.#onUnauthorized(reading),
    );
    this.photos = new Photos((hash) => this.client.picture(hash));
    // A resident's phone learns its id from the station, which may answer after the first report was written.
    this.outbox = new Outbox(() => (page === 'report' ? 'resident' : (this.session.person?.id ?? '')), this.client);
    this.#device = deviceID(`${page}.${session.person?.id ?? ''}`);
    this.alarms = new Alarms(
      `hive.alarms.${this.#device}`,
      () => this.session.person?.id,
      (r) => this.#receipt(r, 'reached'),
      (incident, wave) => this.feed.send({ type: 'receipt', incident, wave, state: 'released' }),
      page === 'patrol',
      () => this.own.exact ?? pointOf(this.county.stationOf(this.session.person?.home ?? '')?.place),
    );
    this.checkIns = new CheckIns(this);
    this.own = new OwnStatus(`hive.own.${this.#device}`, {
      send: (frame) => void this.feed.send(frame),
      underWay: () => isUnderWay(this.county.incidents.values(), this.session.person?.id),
      grids: () => this.county.grids.grids,
    });
  }

  /** Opens the connection and sends what an earlier page left in the outbox. */
  start(): void {
    if (this.session.authenticated && this.page !== 'report') {
      this.sound.begin();
    }
    if (this.page === 'patrol') this.own.start();
    this.feed.open();
    // A first visit has no buttons without the rules: they do not wait for the sign-in and the connection.
    if (this.page === 'report' && !this.county.categories.length) this.county.loadAhead(this.client);
    void this.outbox.restore();
    const every = this.page === 'patrol' || this.page === 'report' ? phoneStationsEvery : stationsEvery;
    this.#timers.push(setInterval(() => void this.county.loadStations(this.client).catch(() => undefined), every));
    if (this.page === 'patrol') this.#timers.push(setInterval(() => this.#loadBell(), stationsEvery));
    if (this.page !== 'dispatch') return;
    this.#timers.push(setInterval(() => void this.#loadMesh(), meshEvery));
    if (this.session.authenticated) this.#stopPolling = poll(() => this.county.people.refresh(), stationsEvery, stationsEvery);
  }

  async leave(): Promise<void> {
    const person = this.session.person?.id;
    this.feed.close();
    await this.session.end(this.client);
    forgetDrafts();
    forgetWalks(person);
    forgetTasks(person);
    forgetWarnings(person);
    forgetSector(this, person);
    window.location.assign(window.location.pathname);
  }

  /** Another person has taken over. Pending actions are still sent in the name of the person who made them. */
  async retire(): Promise<void> {
    this.feed.close();
    this.own.stop();
    this.#timers.forEach(clearInterval);
    this.#stopPolling?.();
    clearTimeout(this.#retryTimer);
    await this.outbox.drained();
    await this.session.end(this.client, false);
  }

  /** Sends an alert at once; photo and voice message follow as a note on its incident. */
  raise(body: RaiseBody, photo?: Blob, voice?: Blob): Promise<Item> {
    const id = newID();
    this.#acted = true;
    const alert = this.outbox.put(id, '/v1/alerts', body);
    if (photo ?? voice) void this.do(incidentOf(id), enclosing(photo, voice), photo, voice);
    return alert;
  }

  /** to is an incident's id, or incidentOf an alert of this page. */
  do(to: string, action: Action, photo?: Blob, voice?: Blob, id = newID()): Promise<Item> {
    this.#acted = true;
    const reported = to.startsWith(incidentOf(''));
    const incident = (reported && this.outbox.items.find((x) => incidentOf(x.id) === to)?.incident) || to;
    // Whoever answers an alarm is asked for the device's position. The answer does not wait for it.
    if (this.page === 'patrol' && action.kind === 'accepted' && !reported && !this.county.incidents.get(incident)?.offered) this.own.follow();
    return this.outbox.put(id, `/v1/incidents/${incident}/events`, action, photo, voice);
  }

  /** Sends this person's own step. The record does not learn where somebody is who does not come. */
  respond(incident: string, kind: Step, reason?: string): Promise<Item> {
    if (kind === 'en_route' && !sentTo(this, incident, ['travel_chosen']).length) this.tellTravel(incident);
    const place = kind === 'declined' ? undefined : this.here();
    return this.do(incident, { kind, ...(reason ? { reason } : {}), ...(place ? { place } : {}) });
  }

  /** Tells the station how this person travels, if he has ever chosen and every station takes it. */
  tellTravel(incident: string): void {
    const { travel } = this.own;
    if (travel && this.county.knows(formatTravel)) void this.do(incident, { kind: 'travel_chosen', travel });
  }

  /** Sends an action that may be a decision, with the earlier decision that the person has seen. */
  decide(i: Shown, action: Action, photo?: Blob, voice?: Blob): Promise<Item> {
    return this.do(i.id, deciding(i, action), photo, voice);
  }

  /**
   * Merges one incident into another, then assigns the given people to the one that continues. They are assigned only
   * after the merge is on the record: until then they count as busy with the other incident.
   */
  async merge(gone: Shown, kept: Shown, reason: string, people: string[]): Promise<void> {
    const item = await this.decide(gone, { kind: 'merged', into: kept.id, ...(reason ? { reason } : {}) });
    if (people.length === 0) return;
    const recorded = await this.outbox.recorded(item.id);
    if (!recorded) {
      // Refusals already appear as a notice.
      if (recorded === undefined) this.notices = [...this.notices, { id: item.id, incident: gone.id, reason: say('similar.lost'), code: '' }];
      return;
    }
    for (const person of people) await this.do(kept.id, { kind: 'assigned', person, words: say('similar.sent') });
  }

  /** The person has looked at an alarm. */
  opened(r: Ringing): void {
    if (r.opened) return;
    this.alarms.open(r);
    this.#receipt(r, 'opened');
  }

  setDuty(duty: boolean): void {
    this.own.setDuty(duty);
    this.feed.send({ type: 'duty', duty });
  }

  dismiss(n: Notice): void {
    this.notices = this.notices.filter((x) => x.id !== n.id);
  }

  /** This person's position, as the place of an event. */
  here(): Place | undefined {
    return this.own.place;
  }

  /** Loads the people of the own village, if this person may let their phones in. */
  loadNeighbours(): void {
    const { person } = this.session;
    if (person && has(person, vouchingRoles)) void this.county.people.loadNeighbours(person.home).catch(() => undefined);
  }

  #stations(): string[] {
    if (this.session.authenticated) return this.session.bases();
    const own = window.location.origin;
    const others = this.county.stations.filter((s) => s.alive && s.url && s.url !== own && !s.self);
    return [own, ...others.map((s) => s.url)];
  }

  #hello(): Hello {
    this.county.catchUp();
    const shows = this.county.shows();
    return {
      type: 'hello',
      token: this.session.tokenFor(this.feed.base),
      device: this.#device,
      after: { ...this.county.cursors },
      heard: this.alarms.heard(),
      ...(this.own.lastPoint ? { position: this.own.lastPoint } : {}),
      ...(shows.length ? { shows } : {}),
      duty: this.own.duty,
    };
  }

  #onFrame(frame: ServerFrame): void {
    const { ringing } = this.alarms;
    this.county.receive(frame);
    if (frame.type === 'stations' && frame.stations) this.session.stations.learn(this.feed.base, frame.stations);
    this.alarms.apply(frame);
    // An order rings from its incident's frame, which then must not wait.
    if (this.alarms.ringing !== ringing) this.county.catchUp();
    switch (frame.type) {
      case 'welcome':
        this.#welcomed();
        this.session.refused = '';
        this.session.welcomed(frame.session);
        this.session.resume();
        this.own.welcomed(frame.fixes ?? false);
        if (this.session.authenticated && this.feed.base === window.location.origin) void this.renewal.check();
        void this.#load();
        void this.county.dropUnseen(this.client);
        void this.outbox.flush();
        void this.outbox.askKept(async (event) => (await this.client.get<EventResponse>(`/v1/events/${event}`)).kept);
        if (this.county.deliveryStatusOf) void this.county.loadDeliveryStatus(this.client, this.county.deliveryStatusOf).catch(() => undefined);
        break;
      case 'papers':
        // All clients get this frame at once; their requests are spread out.
        setTimeout(() => void this.#load(), Math.random() * reloadWithin);
        break;
      case 'stood_down':
        // Somebody who was only released may still see the description; dispatchers keep it for their work.
        if (frame.kind !== 'released' && this.page === 'patrol') for (const hash of this.county.removeDescription(frame.incident)) this.photos.drop(hash);
        break;
      case 'withdrawn':
        this.#noteWithdrawn(this.county.incidents.get(frame.incident));
        for (const hash of this.county.withdraw(frame.incident)) this.photos.drop(hash);
        break;
      case 'new_device':
        this.newDevices.add(frame);
        break;
      case 'alarm':
        this.session.resume();
        break;
      case 'warnings':
        this.session.resume();
        this.warningFrames++;
        break;
      case 'kept':
        this.outbox.kept(frame.event, frame);
        break;
      case 'refused':
        this.#refused(frame);
        break;
    }
  }

  #noteWithdrawn(i: Shown | undefined): void {
    if (!i?.departments?.some((d) => d.mine && !d.step && !d.past)) return;
    this.unreferred = [...this.unreferred.filter((o) => o.id !== i.id), { id: i.id, category: i.category }];
  }

  #refused(f: Extract<ServerFrame, { type: 'refused' }>): void {
    const lost = f.by || f.at ? { lost: { event: '', kind: 'note' as const, by: f.by ?? '', at: f.at ?? '' } } : {};
    this.outbox.refused(f.event, { detail: f.reason, code: f.code, ...(f.missing ? { missing: f.missing } : {}), ...lost });
    const notice: Notice = { id: f.event, incident: f.incident, reason: f.reason, code: f.code };
    if (f.by) notice.by = f.by;
    if (f.at) notice.at = f.at;
    if (f.missing) notice.missing = f.missing;
    this.notices = [...this.notices.filter((n) => n.id !== f.event), notice];
  }

  async #load(): Promise<void> {
    clearTimeout(this.#retryTimer);
    try {
      const base = this.feed.base;
      await this.session.ensureToken(base);
      await this.county.load(this.client);
      if (base === this.feed.base) this.session.stations.learn(base, this.county.stations);
      if (this.page === 'patrol' || this.page === 'dispatch') void this.county.basemap.load(this.client).catch(() => undefined);
      if (this.page === 'dispatch') await this.#loadMesh();
      if (this.page === 'patrol') this.#loadBell();
      if (this.page === 'patrol') this.loadNeighbours();
      if (this.page === 'patrol') await this.county.loadMySlots(this.client).catch(() => undefined);
      this.trouble = '';
    } catch (e) {
      this.trouble = reasonOf(e);
      this.#retryTimer = setTimeout(() => void this.#load(), tablesRetry);
    }
  }

  /** Quiet hours begin and end by the station's clock and roster. The demo has no screens for the bell. */
  #loadBell(): void {
    if (this.session.authenticated && this.feed.state === 'up') void this.bell.load(this.client);
  }

  /** If the request fails, LinkBar already shows the lost connection. */
  async #loadMesh(): Promise<void> {
    await this.county.loadMesh(this.client).catch(() => undefined);
  }

  /** What the person has just done waits in the outbox for the password, so he is asked for it; its repetitions do not ask again. */
  #onUnauthorized(reading: boolean): Promise<void> | undefined {
    if (!reading && this.#acted && this.session.way === 'password') [this.changing, this.#acted] = [true, false];
    return this.session.renewed(this.feed.base, reading);
  }

  #onSessionEnded(): void {
    this.session.linkRefused(this.feed.base);
    if (!this.session.authenticated) void this.session.renewed(this.feed.base, false)?.catch((e: unknown) => (this.trouble = reasonOf(e)));
  }

  #receipt(r: Ringing, state: 'reached' | 'opened'): void {
    const { incident, wave, support } = r.frame;
    if (!wave && !support) return; // an order belongs to no wave
    this.feed.sendOrQueue({ type: 'receipt', incident, wave, ...(support ? { support } : {}), state });
  }
}
