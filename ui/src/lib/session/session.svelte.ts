import type { Entry, Person, SessionAnswer } from '../api/api';
import { answer as answerTo, keysWork, newKeys, publicKey, type Card, type Cards } from './cards';
import { clock } from '../time/clock.svelte';
import { Client, Problem, Unreachable } from '../api/client';
import { StationDirectory } from './stationdirectory';
import { deviceID } from '../browser/ids';
import type { FactorProof } from './secondfactor.svelte';
import { touchKey } from './securitykey';
import { VisitSecret } from './visitsecret';
import { device, readJSON, tab, writeJSON } from '../browser/storage';

interface Poster {
  get<T>(path: string): Promise<T>;
  post<T>(path: string, body: unknown): Promise<T>;
}

/** How the person signed in. The demo does not authenticate; a kiosk is identified by its station, a resident's phone by a secret of its own. */
type Way = 'demo' | 'kiosk' | 'card' | 'password' | 'resident';

/** A token and the station that issued it. */
interface Token {
  base: string;
  token: string;
  expires: string;
}

/** What a tab stores of a session. */
interface Kept {
  answer: SessionAnswer;
  way: Way;
  login: string;
  tokens: Token[];
}

/** How long before its end the page warns that a session expires, in ms. */
const endsSoon = 15 * 60_000;

const deskKey = 'hive.session.desk';
/** The kiosk that this browser was last, without any token: the page opens as that kiosk while its station is down. */
const kioskKey = 'hive.kiosk';

/**
 * Session is who is signed in at this page. Tokens are stored per tab, so that five roles can be open side by side: tabs
 * and ports share cookies. In the demo one token is valid at all stations. In a real county a token is sent only to the
 * station that issued it; posts and centres also accept each other's. With a device card the page signs in at each
 * station that it connects to; a password is sent only to posts and centres.
 */
export class Session {
  person = $state<Person>();
  /** The last token. Use tokenFor to get the one for a station. */
  token = $state('');
  station = $state('');
  way = $state<Way>('demo');
  /** The station that issued the last token; empty for the page's own. */
  base = $state('');
  expires = $state('');
  /** A request was refused until the person gives the password again. The page still hears. */
  lapsed = $state(false);
  /** The county's rule for idleness has signed the person out. */
  locked = $state(false);
  /** Why the stations no longer let this page listen; empty while they do. */
  refused = $state('');
  /** Another device of the person has shut this one out: it only reports, and follows its own reports. */
  reportsOnly = $state(false);
  login = '';
  readonly stations: StationDirectory;
  readonly visit = new VisitSecret();
  #key: string;
  #card: Card | undefined;
  #secret = '';
  #tokens: Token[] = [];
  #pending = new Map<string, Promise<void>>();
  /** What waits for the person to sign in again. */
  #waiting: (() => void)[] = [];

  constructor(
    page: string,
    private readonly cards: Pick<Cards, 'all' | 'put'> | undefined = undefined,
    stations = new StationDirectory(),
  ) {
    this.stations = stations;
    this.#key = `hive.session.${page}`;
    // A desk's pages share one session, so that a page opened from another tab needs no new sign-in.
    const kept = readJSON<Kept | null>(tab, this.#key, null) ?? readJSON<Kept | null>(tab, deskKey, null);
    if (!kept) return;
    this.way = kept.way;
    this.login = kept.login;
    this.#tokens = kept.tokens;
    this.base = kept.tokens[kept.tokens.length - 1]?.base ?? '';
    this.#set(kept.answer);
  }

  /** Whether people authenticate here, as in every county except the demo. */
  get authenticated(): boolean {
    return this.way !== 'demo';
  }

  /** The people who can be chosen in the demo. */
  async people(poster: Poster): Promise<Person[]> {
    return (await poster.get<{ people: Person[] }>('/v1/people')).people;
  }

  /** Signs in to the demo. */
  async signIn(poster: Poster, who: { person: string } | { kiosk: true }): Promise<void> {
    // Keep the old token until there is a new one: for a socket whose hello has no token, the station falls back to the
    // cookie of whoever signed in last in this browser.
    const answer = await this.#open(poster, who, 'kiosk' in who);
    this.#store('demo', window.location.origin, answer);
  }

  /** Signs in as the demo's kiosk, at the page's own station: at any other it would become that one's kiosk. */
  signInDemoKiosk(): Promise<void> {
    return this.signIn(clientAt(window.location.origin, this.token), { kiosk: true });
  }

  /** Uses a token that a station has issued for another visit of this kiosk. Those of other stations are from before. */
  replaceToken(base: string, answer: SessionAnswer): void {
    this.#tokens = [];
    this.#store(this.way, base, answer);
  }

  /**
   * Signs in with a password, or without one with a security key, at the first reachable of these stations. Errors:
   * Problem, Unreachable.
   */
  async signInBy(login: string, password?: string, bases = this.bases(), factor: FactorProof = {}): Promise<void> {
    let unreachable: unknown = new Unreachable('');
    for (const base of bases) {
      try {
        // With the desk's current token the open connection continues in the new session.
        const station = clientAt(base, this.tokenFor(base));
        const proof = password === undefined ? { assertion: await touchKey(station, login) } : { password, ...factor };
        const answer = await station.prove<SessionAnswer>('/v1/session', { login, ...proof });
        this.login = login;
        this.#card = undefined;
        this.#store('password', base, answer);
        return;
      } catch (e) {
        if (!(e instanceof Unreachable)) throw e;
        unreachable = e;
      }
    }
    throw unreachable;
  }

  /** The person has set a password and is signed in with it. */
  enrolled(login: string, answer: SessionAnswer): void {
    this.login = login;
    this.#store('password', window.location.origin, answer);
  }

  /** Takes over the tokens of a new session of the same person. */
  adopt(next: Session): void {
    this.#tokens = next.#tokens;
    this.#card = next.#card;
    this.login = next.login;
    this.way = next.way;
    this.base = next.base;
    this.locked = false;
    [this.token, this.station, this.expires, this.refused] = [next.token, next.station, next.expires, ''];
    this.resume();
  }

  /** Uses a device card. ensureToken signs in at a station when a token is needed. */
  useCard(card: Card, way: 'card' | 'kiosk' = 'card'): void {
    if (this.person?.id !== card.id || this.way !== way) this.#tokens = [];
    this.#card = card;
    this.way = way;
    this.person = card.person;
    this.station = card.person.home;
  }

  /** Uses this browser as a resident's phone, without an account. ensureToken signs in when the station answers. */
  useResident(): void {
    if (this.way === 'resident' && this.person) return;
    this.way = 'resident';
    this.person = { id: 'resident', name: '', roles: [], home: '' };
  }

  /**
   * Signs in as the kiosk of the page's own station. The station also issues a card to its kiosk, with which it can start
   * and connect elsewhere while its own station is down. Errors: Problem, Unreachable.
   */
  async signInKiosk(): Promise<void> {
    const own = window.location.origin;
    const kept = (await this.cards?.all())?.find((c) => c.person.roles.includes('kiosk'));
    const keys = kept?.keys ?? (keysWork() ? await newKeys() : undefined);
    try {
      // With the earlier token, a sealed report's receipt survives a reload.
      const answer = await this.#open(clientAt(own, this.tokenFor(own)), { kiosk: true, ...(keys ? { key: await publicKey(keys) } : {}) }, true);
      if (answer.card && keys) this.#card = { id: answer.person.id, person: answer.person, card: answer.card, keys, since: Date.now() };
      if (this.#card) void this.cards?.put(this.#card).catch(() => undefined);
      this.#store('kiosk', own, answer);
    } catch (e) {
      // A tablet does not run on the station's machine and has only its card.
      if (!kept) throw e;
      this.useCard(kept, 'kiosk');
    }
  }

  /**
   * Opens as the kiosk that this browser was last, although no station answers. Each connection attempt tries to sign in
   * again.
   */
  async restoreKiosk(): Promise<boolean> {
    const last = readJSON<{ way: Way; person: Person } | null>(device, kioskKey, null);
    const card = last?.way === 'demo' ? undefined : (await this.cards?.all())?.find((c) => c.person.roles.includes('kiosk'));
    if (card) this.useCard(card, 'kiosk');
    else if (last && !this.person) [this.way, this.person, this.station] = [last.way, last.person, last.person.home];
    return Boolean(this.person);
  }

  /** The stations to connect to: the page's own first, then the others by likelihood. */
  bases(): string[] {
    const own = window.location.origin;
    if (this.way === 'resident' || (this.way === 'kiosk' && !this.#card)) return [own]; // no other station knows the secret
    return [own, ...this.stations.others(this.person, !this.#card)];
  }

  /** The token that may be sent to a station; empty if there is none. */
  tokenFor(base: string): string {
    if (this.way === 'demo') return this.token;
    const issued = this.#tokens.find((t) => t.base === base);
    if (issued) return issued.token;
    if (this.way !== 'password' || !this.stations.trusted(base)) return '';
    return this.#tokens.find((t) => this.stations.trusted(t.base))?.token ?? '';
  }

  /** Signs in at a station if there is no token for it yet; undefined if nothing is to be awaited. */
  ensureToken(base: string): Promise<void> | undefined {
    if (this.tokenFor(base) || (this.way === 'demo' && !this.person?.roles.includes('kiosk'))) return undefined;
    return this.#proveOnce(base);
  }

  #proveOnce(base: string): Promise<void> {
    const made = this.#pending.get(base) ?? this.#prove(base).finally(() => this.#pending.delete(base));
    this.#pending.set(base, made);
    return made;
  }

  /**
   * A station has refused the connection. Other ways sign in again at the next attempt. A desk keeps its token and goes on
   * trying: a post that has just started may not know the person yet.
   */
  linkRefused(base: string): void {
    const token = this.tokenFor(base);
    if (this.way === 'password') this.refused = 'signed_out';
    else if (this.way !== 'demo') this.#tokens = this.#tokens.filter((t) => t.token !== token);
  }

  /**
   * A station has refused a request; see Client. Only a password needs the person: readings wait for him, and changes are his to
   * repeat. The old token is kept until there is a new one, because it still hears.
   */
  renewed(base: string, reading: boolean): Promise<void> | undefined {
    if (!this.person) return undefined;
    if (this.way !== 'password') return this.#proveOnce(base);
    this.lapsed = true;
    return reading ? new Promise((resolve) => this.#waiting.push(resolve)) : undefined;
  }

  /** Lets the readings that wait try again: the person has signed in, or an alarm or a warning has come, which needs no password. */
  resume(): void {
    this.lapsed = false;
    for (const resolve of this.#waiting.splice(0)) resolve();
  }

  /** Signs out for idleness. The open page keeps its token for alarms; a reload or another page finds none. */
  lock(): void {
    this.locked = true;
    tab.drop(deskKey);
  }

  /** Whether the session expires soon and only the person can renew it. */
  get ending(): boolean {
    const left = Date.parse(this.expires) - clock.now;
    return this.way === 'password' && left > 0 && left < endsSoon;
  }

  /** Ends the session at the station as well, if that is in reach, so that the token becomes invalid. */
  async end(from: { drop(path: string): Promise<unknown> }, forGood = true): Promise<void> {
    if (this.authenticated) await from.drop('/v1/session').catch(() => undefined);
    if (forGood) this.signOut();
  }

  signOut(): void {
    tab.drop(this.#key);
    if (this.way === 'password') tab.drop(deskKey);
    this.token = '';
    this.person = undefined;
    this.#tokens = [];
    this.#card = undefined;
  }

  /** Opens a session. A kiosk names its visit, unless the station is older and refuses that. */
  async #open(at: Poster, form: object, kiosk: boolean): Promise<SessionAnswer> {
    try {
      if (kiosk) return await at.post<SessionAnswer>('/v1/session', { ...form, visit: this.visit.secret });
    } catch (e) {
      if (!(e instanceof Problem && (e.status === 400 || e.status === 422))) throw e;
    }
    return at.post<SessionAnswer>('/v1/session', form);
  }

  async #prove(base: string): Promise<void> {
    const there = clientAt(base, this.tokenFor(base)); // with the old token, the open connection continues in the new session
    const card = this.#card;
    if (this.way === 'resident') {
      // Kept here as well: a private window forgets what it stores, and would be another phone for each token.
      this.#secret ||= deviceID('resident');
      return this.#store('resident', base, await there.post<SessionAnswer>('/v1/session', { resident: this.#secret }));
    }
    if (!card && this.person?.roles.includes('kiosk')) return this.way === 'demo' ? this.signInDemoKiosk() : this.signInKiosk();
    if (this.way === 'demo') return this.signIn(there, { person: this.person?.id ?? '' });
    if (!card) throw new Error('nothing to sign in with');
    const entry = await there.get<Entry>('/v1/entry');
    // The signature covers a station's id: a station that claims another one's id could use it there. The page's own station
    // is trusted, because it served this page.
    const expected = base === window.location.origin ? entry.station.id : this.stations.idAt(base);
    if (entry.station.id !== expected) throw new Error(`${base} says it is ${entry.station.id}, not ${expected}`);
    const signature = await answerTo(card.keys, entry.station.id, entry.challenge);
    try {
      const answer = await this.#open(there, { card: card.card, challenge: entry.challenge, signature }, this.way === 'kiosk');
      if (this.#card !== card) return; // another person took over meanwhile
      answer.person.name ||= card.person.name; // names reach a station apart from roles
      this.#renew(card, answer);
      this.#store(this.way, base, answer);
    } catch (e) {
      if (e instanceof Problem && (e.status === 401 || e.status === 403)) this.refused = e.body.code ?? e.message;
      throw e;
    }
  }

  /** Takes the name from a station's welcome. A token outlasts reloads, and may have been issued before the station had the name. */
  welcomed({ id, name }: Person): void {
    if (!name || this.person?.id !== id || this.person.name) return;
    this.person = { ...this.person, name };
    if (this.#card) this.#renew(this.#card, { person: $state.snapshot(this.person) });
  }

  /** The station sends a renewed card and the person's current data. */
  #renew(card: Card, answer: Pick<SessionAnswer, 'person' | 'card'>): void {
    const next = { ...card, person: answer.person, card: answer.card ?? card.card };
    this.#card = next;
    void this.cards?.put(next).catch(() => undefined);
  }

  #store(way: Way, base: string, answer: SessionAnswer): void {
    if (answer.person.id !== this.person?.id || way !== this.way) this.#tokens = [];
    this.way = way;
    this.locked = false;
    this.refused = '';
    this.#tokens = [...this.#tokens.filter((t) => t.base !== base), { base, token: answer.token, expires: answer.expires }];
    this.base = base;
    this.#set(answer);
    const kept: Kept = { answer, way, login: this.login, tokens: this.#tokens };
    writeJSON(tab, way === 'password' ? deskKey : this.#key, kept);
    this.resume();
  }

  #set(answer: SessionAnswer): void {
    this.token = answer.token;
    this.person = answer.person;
    this.reportsOnly = Boolean(answer.shut_out);
    // A kiosk belongs to its own station, whichever station answers.
    this.station = answer.kiosk ? answer.person.home : answer.station;
    this.expires = answer.expires;
    if (answer.kiosk) writeJSON(device, kioskKey, { way: this.way, person: answer.person });
  }
}

/** A client for one station, without a token by default. */
const clientAt = (base: string, token = ''): Client =>
  new Client(
    () => base,
    () => token,
  );

/** Roles that handle all incidents. */
export const dispatchRoles = ['dispatcher', 'township_centre', 'county_centre'];
/** Roles that receive calls for support, besides dispatchers. */
export const policeRoles = ['officer', 'auxiliary_police'];

export function has(person: Person | undefined, roles: string[]): boolean {
  return person?.roles.some((r) => roles.includes(r)) ?? false;
}

/** The roles that may let in the phones of their own village's people. */
export const vouchingRoles = ['grid_leader', 'village_cadre'];
