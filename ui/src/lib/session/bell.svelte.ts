import { isKey, say } from '../../words/words.svelte';
import type { BellView, PushAddresses, PushAddressView, Rest } from '../api/api';
import { Problem, Unreachable, type Client } from '../api/client';
import { atPost } from './posts';
import { reasonOf } from '../../words/reason';
import type { Session } from './session.svelte';
import { device, readJSON, writeJSON } from '../browser/storage';

const knownKey = 'hive.addresses.known';
const keyOf = (a: PushAddressView): string => `${a.device} ${a.since}`;

/** Bell reads and changes how the signed-in person's telephone is rung while no page is open. */
export class Bell {
  view = $state.raw<BellView>();
  /** Whether the app is connected. Only the station at which it subscribed can say so. */
  listening = $state(false);
  /** The address made on this page. It is a secret, and is never stored. */
  made = $state.raw<PushAddresses>();
  busy = $state(false);
  /** Why the last change or test failed. */
  trouble = $state('');
  /** Counts the changes, so that an answer from before one is dropped. */
  #changes = 0;
  #asking = false;
  /** The addresses of her other devices that she has said are hers. */
  #known = $state.raw(readJSON<string[]>(device, knownKey, []));

  constructor(private readonly session: Session) {}

  /** Whether this device has a push address. */
  get setUp(): boolean {
    return Boolean(this.made ?? this.view?.addresses.some((a) => a.this));
  }

  /** Whether there is any way to ring the person. */
  get reachable(): boolean {
    return Boolean(this.view?.has_number || this.view?.addresses.length);
  }

  /** The addresses that were not made on this device. */
  get others(): PushAddressView[] {
    return this.view?.addresses.filter((a) => !a.this) ?? [];
  }

  /** Whether the person has yet to say that an address is hers. */
  asksAbout(a: PushAddressView): boolean {
    return Boolean(a.unconfirmed) || (Boolean(a.newer) && !this.#known.includes(keyOf(a)));
  }

  /** Takes over an address, so that it no longer ends with its maker; false if that failed. */
  async confirm(a: PushAddressView): Promise<boolean> {
    if (!a.unconfirmed) {
      this.#known = [...readJSON<string[]>(device, knownKey, []), keyOf(a)];
      writeJSON(device, knownKey, this.#known);
      return true;
    }
    const view = await this.#do((post) => post.change<BellView>(`${this.#path}/confirm`, { device: a.device }));
    if (view) this.view = view;
    return view !== undefined;
  }

  /** Ends an address, and its device; false if that failed. */
  async remove(a: PushAddressView): Promise<boolean> {
    const done = await this.#do((post) => post.change<object>(`/v1/people/${this.session.person?.id ?? ''}/end`, { device: a.device }));
    if (done && this.view) this.view = { ...this.view, addresses: this.view.addresses.filter((x) => x.device !== a.device) };
    return done !== undefined;
  }

  /** Loads the settings from the station that the page is connected to. If it does not hold them, the last ones stay. */
  async load(from: Pick<Client, 'get'>): Promise<void> {
    await this.#read(() => from.get<BellView>(this.#path));
  }

  /** Loads the settings from the app's station, and whether the app is connected there. */
  async check(): Promise<void> {
    if (this.#asking) return;
    this.#asking = true;
    const view = await this.#read(() => this.#ask((post) => post.get<BellView>(this.#path)));
    this.listening = view?.listening ?? false;
    this.#asking = false;
  }

  /** Replaces the quiet hours and days off; false if that failed. */
  async setRest(rest: Rest): Promise<boolean> {
    const view = await this.#do((post) => post.change<BellView>(this.#path, { rest }));
    if (view) this.view = view;
    return view !== undefined;
  }

  /** Makes a push address for this device, in place of its earlier one; false if that failed. */
  async makeAddress(): Promise<boolean> {
    const made = await this.#do((post) => post.change<PushAddresses>(`${this.#path}/addresses`, {}));
    if (!made) return false;
    [this.made, this.listening] = [made, false];
    device.write(this.#serverKey, made.addresses[0]?.server ?? '');
    return true;
  }

  /** Rings the app after so many seconds. It returns whether the app is connected now; undefined if the request failed. */
  async test(after: number): Promise<boolean | undefined> {
    const answer = await this.#do((post) => post.post<{ listening: boolean }>(`${this.#path}/test`, { after }));
    if (answer) this.listening = answer.listening;
    return answer?.listening;
  }

  get #path(): string {
    return `/v1/people/${this.session.person?.id ?? ''}/bell`;
  }

  get #serverKey(): string {
    return `hive.bell.${this.session.person?.id ?? ''}`;
  }

  #ask<T>(ask: (post: Client) => Promise<T>): Promise<T> {
    return atPost(this.session, ask, device.read(this.#serverKey) ?? '');
  }

  async #read(get: () => Promise<BellView>): Promise<BellView | undefined> {
    const changes = this.#changes;
    const view = await get().catch(() => undefined);
    if (changes !== this.#changes) return undefined;
    if (view) this.view = view;
    return view;
  }

  async #do<T>(ask: (post: Client) => Promise<T>): Promise<T | undefined> {
    [this.busy, this.trouble] = [true, ''];
    try {
      return await this.#ask(ask);
    } catch (e) {
      const key = `bell.why.${e instanceof Problem ? e.body.code : e instanceof Unreachable ? 'posts' : ''}`;
      this.trouble = isKey(key) ? say(key) : reasonOf(e);
      return undefined;
    } finally {
      this.#changes++;
      this.busy = false;
    }
  }
}
