import type { Entry, Invited, Person, SessionAnswer, StationInfo } from '../../lib/api/api';
import { Cards, keysWork, publicKey, type Card } from '../../lib/session/cards';
import { Client, Problem } from '../../lib/api/client';
import { registerServiceWorker } from '../../lib/browser/serviceworker';
import { askEntry } from '../../lib/session/entry';
import { reasonOf } from '../../words/reason';
import { SecondFactor } from '../../lib/session/secondfactor.svelte';
import { addKey, keysUsable } from '../../lib/session/securitykey';
import { Session } from '../../lib/session/session.svelte';
import { isTrusted } from '../../lib/session/stationdirectory';
import { device } from '../../lib/browser/storage';
import { loadRoles } from '../../words/roles.svelte';
import { deviceName, isApple, isInAppBrowser, isInstalled, isPhone } from '../../lib/browser/agent';
import { codeOf } from './code';

/** The steps of the page. */
export type Stage =
  | 'inside' // an in-app browser: the invitation is not used
  | 'insecure' // this browser cannot store a key
  | 'code'
  | 'lost'
  | 'looking'
  | 'unusable' // the link's invitation could not be loaded
  | 'install' // an iPhone has to install the page first
  | 'consent'
  | 'desk'
  | 'ready'
  | 'done'
  | 'demo';

const usedKey = 'hive.invitation.used';

/** Enrolment turns an invitation into a device card with a tested phone, or into a login with a password. */
export class Enrolment {
  stage = $state<Stage>('looking');
  code = $state('');
  invited = $state.raw<Invited>();
  entry = $state.raw<Entry>();
  /** The other stations whose invitations may be used here. */
  inviters = $state.raw<StationInfo[]>([]);
  trouble = $state('');
  /** Stations with an older version, which block the creation of a login. */
  older = $state<string[]>([]);
  busy = $state(false);
  card = $state.raw<Card>();
  /** The cards that are already on this device. */
  here = $state.raw<Card[]>([]);
  /** Whether a security key can be added, and was. */
  key = $state<'no' | 'offered' | 'added'>('no');
  readonly session: Session;
  readonly factor = new SecondFactor();
  #password = '';
  readonly #cards = new Cards();
  readonly #client = new Client(
    () => '',
    () => '',
  );

  constructor() {
    this.session = new Session('enrol', this.#cards);
  }

  /** Starts from the address that opened the page. */
  async begin(address: Pick<Location, 'hash' | 'search'>): Promise<void> {
    this.code = codeOf(address.hash);
    if (isInAppBrowser()) {
      this.stage = 'inside';
      return;
    }
    this.here = await this.#cards.all();
    // The icon on an iPhone's home screen keeps opening the invitation's address.
    if (this.code && this.code === device.read(usedKey) && this.here.length > 0) return window.location.replace('/patrol');
    await this.#loadEntry();
    if (this.entry?.demo) this.stage = 'demo';
    else if (new URLSearchParams(address.search).has('lost')) this.stage = 'lost';
    else if (this.code) await this.loadInvitation();
    else this.stage = 'code';
  }

  /** Loads an invitation without using it. */
  async loadInvitation(code = this.code): Promise<void> {
    this.code = code;
    void loadRoles(this.#client);
    await this.#run(async () => {
      this.invited = await this.#client.post<Invited>('/v1/enrolments/look', { code });
      this.stage = this.#next(this.invited);
    });
    if (this.trouble && this.stage === 'looking') this.stage = 'unusable';
  }

  /** A post or centre also takes the digits of other stations. Without their list it still takes its own. */
  async loadInviters(): Promise<void> {
    if (isTrusted(this.entry?.station.kind)) this.inviters = (await this.#stations()).filter((s) => !s.self);
  }

  /** Switches between enrolment as a phone and as a desk. */
  switchWay(): void {
    if (this.stage === 'desk') this.stage = keysWork() ? 'consent' : 'insecure';
    else this.stage = 'desk';
  }

  /** Continues in this browser, although a page on the home screen will not share its data. */
  continueInBrowser(): void {
    this.stage = 'consent';
  }

  /** After consent: creates this phone's key and card. */
  async agree(): Promise<void> {
    await this.#run(async () => {
      const keys = await this.#cards.keysFor(this.code);
      const made = await this.#client.post<{ card: string; session: SessionAnswer }>('/v1/enrolments', {
        code: this.code,
        key: await publicKey(keys),
        device_name: deviceName(),
      });
      const card: Card = { id: made.session.person.id, person: made.session.person, card: made.card, keys, since: Date.now() };
      await this.#cards.put(card);
      await this.#cards.settled();
      device.write(usedKey, this.code);
      this.card = card;
      this.stage = 'ready';
      registerServiceWorker();
    });
  }

  /** Sets the login and password of a desk; the first admin also gives name and number. */
  async setPassword(form: { login: string; password: string; name?: string; phone?: string; pass_over?: string[] }): Promise<void> {
    await this.#run(async () => {
      const made = await this.#client.prove<{ session: SessionAnswer }>('/v1/enrolments', { code: this.code, ...form, ...this.factor.proof }).catch((e: unknown) => {
        this.older = e instanceof Problem && e.body.code === 'older_stations' ? (e.body.known ?? []) : [];
        throw e;
      });
      this.session.enrolled(form.login, made.session);
      this.#password = form.password;
      [this.factor.setup, this.factor.code] = [undefined, '']; // a security key takes the next code
      if (keysUsable() && this.entry?.ways.includes('key')) this.key = 'offered';
      registerServiceWorker();
      this.stage = 'done';
    });
  }

  /** Registers a security key in addition to the new password. */
  async addKey(): Promise<void> {
    await this.#run(async () => {
      const { person, token } = this.session;
      const station = new Client(
        () => '',
        () => token,
      );
      await addKey(station, person?.id ?? '', this.#password, this.factor.proof);
      this.key = 'added';
    });
  }

  /** Requests new digits by SMS. The answer does not reveal whether the number is registered. */
  async requestNewCode(phone: string): Promise<boolean> {
    await this.#run(async () => void (await this.#client.post('/v1/enrolments/lost', { phone })));
    return !this.trouble;
  }

  /** Signs in with the new card. */
  async prove(): Promise<boolean> {
    const { card } = this;
    if (!card) return false;
    await this.#run(async () => {
      this.session.useCard(card);
      await this.session.ensureToken(window.location.origin);
      this.session.stations.learn(window.location.origin, await this.#stations());
    });
    return !this.trouble;
  }

  #next(invited: Invited): Stage {
    if (!invited.phone || (invited.password && !isPhone())) return 'desk';
    if (!keysWork()) return 'insecure';
    return isApple() && !isInstalled() ? 'install' : 'consent';
  }

  #stations(): Promise<StationInfo[]> {
    return this.#client.get<{ stations: StationInfo[] }>('/v1/stations').then((all) => all.stations, () => []);
  }

  async #loadEntry(): Promise<void> {
    await this.#run(async () => {
      this.entry = await askEntry();
    });
  }

  async #run(what: () => Promise<void>): Promise<void> {
    this.busy = true;
    this.trouble = '';
    try {
      await what();
    } catch (e) {
      if (!this.factor.asks(e)) this.trouble = reasonOf(e);
    } finally {
      this.busy = false;
    }
  }
}

/** The start page for a person's roles. */
export function workplace(person: Person | undefined): string {
  if (person?.roles.includes('kiosk')) return '/kiosk';
  const has = (...roles: string[]): boolean => person?.roles.some((r) => roles.includes(r)) ?? false;
  if (has('dispatcher', 'township_centre', 'county_centre')) return '/dispatch';
  if (has('admin')) return '/admin';
  if (has('auditor', 'follow_up_caller')) return has('auditor') ? '/history' : '/dispatch';
  return '/patrol';
}
