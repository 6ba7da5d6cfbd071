import type { DueView } from '../api/api';
import type { Client } from '../api/client';
import { clock } from '../time/clock.svelte';
import { paced } from '../time/paced';
import { midnightOf, plusDays } from '../time/times';
import { poll } from '../time/poll';

/** The regular refresh interval, in ms: tasks are due by the day. */
const dueEvery = 60_000;
/** The delay of a refresh after an event, in ms; longer for a long list. */
const [settleFor, settlePerRow] = [800, 10];

const endOfDay = (days: number): string => new Date(plusDays(midnightOf(clock.now), days).getTime() - 1000).toISOString();

/** Due holds the tasks that are due by the end of today, or of so many days. */
export class Due {
  list = $state.raw<DueView[]>([]);
  readonly #ask = paced(() => this.load());

  constructor(
    private readonly client: Client,
    private readonly mine: boolean,
    private readonly days = 1,
  ) {}

  async load(): Promise<void> {
    const query = `until=${encodeURIComponent(endOfDay(this.days))}${this.mine ? '&mine=true' : ''}`;
    this.list = (await this.client.get<{ due: DueView[] }>(`/v1/due?${query}`)).due;
  }

  /** Refreshes soon and then every minute, until the returned function is called. */
  follow(): () => void {
    return poll(() => this.#ask(Math.max(settleFor, settlePerRow * this.list.length)), dueEvery);
  }
}
