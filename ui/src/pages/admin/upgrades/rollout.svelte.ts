import type { Submitted, Upgrade, UpgradeOrder, UpgradeStation } from '../../../lib/api/api';
import type { Client } from '../../../lib/api/client';
import { reasonOf } from '../../../words/reason';

const path = '/v1/upgrade';

export const matches = (s: UpgradeStation, search: string): boolean =>
  `${s.name} ${s.township ?? ''} ${s.station}`.toLowerCase().includes(search.trim().toLowerCase());

/** The county's rollout as this station knows it, and the admin's changes to it. */
export class Rollout {
  now = $state.raw<Upgrade>();
  /** Why it could not be read, and why the last change was refused. */
  unread = $state('');
  refusal = $state('');
  /** The last change waits for the record. */
  unrecorded = $state(false);
  busy = $state(false);
  /** The share of a file that is uploaded. */
  sent = $state<number>();
  #asked = 0;

  constructor(private readonly client: Client) {}

  async load(): Promise<void> {
    const mine = ++this.#asked;
    try {
      const now = await this.client.search<Upgrade>(path);
      if (mine !== this.#asked) return;
      if (now.phase !== this.now?.phase || now.version !== this.now.version) this.unrecorded = false;
      [this.now, this.unread] = [now, ''];
    } catch (e) {
      this.unread = reasonOf(e);
    }
  }

  upload(file: File): Promise<boolean> {
    this.sent = 0;
    return this.#change(() => this.client.form<Submitted>(`${path}/release`, file, (share) => (this.sent = share)));
  }

  /** The order names the release that the page shows, so that it is never taken for another one. */
  order(order: UpgradeOrder): Promise<boolean> {
    return this.#change(() => this.client.record<Submitted>(path, { ...order, version: this.now?.version }));
  }

  withdraw(): Promise<boolean> {
    return this.#change(() => this.client.drop(`${path}/release`) as Promise<Submitted>);
  }

  async #change(send: () => Promise<Submitted>): Promise<boolean> {
    [this.busy, this.refusal, this.unrecorded] = [true, '', false];
    try {
      this.unrecorded = !(await send()).kept.recorded;
    } catch (e) {
      this.refusal = reasonOf(e);
    }
    await this.load();
    [this.busy, this.sent] = [false, undefined];
    return !this.refusal;
  }
}
