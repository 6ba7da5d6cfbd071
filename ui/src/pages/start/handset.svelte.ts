import type { SessionAnswer } from '../../lib/api/api';
import { Client } from '../../lib/api/client';
import { reasonOf } from '../../words/reason';
import { say } from '../../words/words.svelte';

/** The answer of /v1/demo/phones. Only a demo has that route, so it is not among the generated types. */
export interface Display {
  station: string;
  state: 'idle' | 'dialing' | 'ringing' | 'talking';
  words?: string;
  inbox: { text: string; at: string }[];
}

/** Who has a simulated phone, with the entries that the register needs. All of it is invented. */
const owners = {
  volunteer: { person: 'vol-gao', entry: { phone: '19900000001' } },
  elder: { person: 'villager-ren', entry: { phone: '19900000002', lifeline: say('basic.address') } },
} as const;

export type Owner = keyof typeof owners;

/** The station with the simulated modem. */
export const modemStation = 'hancun-post';

const admin = 'admin-yu';
/** How often the screens are read while the phones are on, in ms. */
const refreshEvery = 700;

const pathOf = (owner: Owner): string => `/v1/demo/phones/${owners[owner].entry.phone}`;

/** Handsets are the demo's simulated phones. Nobody in the demo county has a number until they are switched on. */
export class Handsets {
  /** Whether the station has the simulated modem. */
  present = $state(false);
  on = $state(false);
  displays = $state<Partial<Record<Owner, Display>>>({});
  trouble = $state('');
  #timer: ReturnType<typeof setTimeout> | undefined;
  #token = '';
  #closed = false;
  readonly #client: Client;

  constructor(base: () => string) {
    this.#client = new Client(base, () => this.#token);
  }

  async find(): Promise<void> {
    this.present = await this.#client.get(pathOf('volunteer')).then(
      () => true,
      () => false,
    );
  }

  /** Enters the numbers in the register, as the county's admin would. */
  async switchOn(): Promise<void> {
    await this.#attempt(async () => {
      this.#token = (await this.#client.post<SessionAnswer>('/v1/session', { person: admin })).token ?? '';
      for (const { person, entry } of Object.values(owners)) {
        const known = await this.#client.get<Record<string, unknown>>(`/v1/people/${person}`);
        if (Object.entries(entry).some(([key, value]) => known[key] !== value)) await this.#client.change(`/v1/people/${person}`, entry);
      }
      this.#token = '';
      this.on = true;
      await this.#refresh();
    });
  }

  async use(owner: Owner, action: 'send' | 'dial' | 'pick_up' | 'press' | 'hang_up', text = ''): Promise<boolean> {
    return this.#attempt(async () => void (this.displays[owner] = await this.#client.post<Display>(pathOf(owner), { do: action, text })));
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#timer);
  }

  async #refresh(): Promise<void> {
    await this.#attempt(async () => {
      for (const owner of Object.keys(owners) as Owner[]) this.displays[owner] = await this.#client.get<Display>(pathOf(owner));
    });
    if (!this.#closed) this.#timer = setTimeout(() => void this.#refresh(), refreshEvery);
  }

  async #attempt(work: () => Promise<void>): Promise<boolean> {
    try {
      await work();
      this.trouble = '';
      return true;
    } catch (e) {
      this.trouble = reasonOf(e);
      return false;
    }
  }
}
