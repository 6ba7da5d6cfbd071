import { ownCheckIns, remember, timersOf, type Known, type Remembered, type Timer } from './checkin';
import type { Action } from '../api/api';
import { Problem, type Client } from '../api/client';
import { clock } from '../time/clock.svelte';
import type { County } from '../county/county.svelte';
import type { Sender } from './ownactions';
import { device, readJSON, writeJSON } from '../browser/storage';

/** What check-ins need of a desk. */
interface Phone extends Sender {
  county: County;
  client: Client;
  do(incident: string, action: Action): Promise<unknown>;
}

/** What a device keeps of one person's check-ins. */
interface Stored {
  /** Of the latest check-in sent from here. */
  number: number;
  timers: Record<string, Remembered>;
}

/** CheckIns holds a person's check-in timers as his phone knows them, also after a reload without a link. */
export class CheckIns {
  readonly #desk: Phone;
  readonly #key: string;
  #stored = $state.raw<Stored>({ number: 0, timers: {} });
  #gone = $state.raw<string[]>([]);
  readonly #remembered = $derived.by(() => remember(this.#known(this.#stored.timers)));
  readonly timers: Timer[] = $derived.by(() => timersOf(this.#known(this.#remembered)));

  constructor(desk: Phone) {
    this.#desk = desk;
    this.#key = `hive.checkins.${desk.session.person?.id ?? ''}`;
    this.#stored = readJSON(device, this.#key, this.#stored);
  }

  /** Says that the person is fine, and sets his timer in an incident; 0 minutes end it. */
  checkIn(incident: string, minutes: number): void {
    const { county, session } = this.#desk;
    const shown = [...county.incidents.values()].flatMap((i) => ownCheckIns(i, session.person?.id ?? ''));
    const number = 1 + Math.max(this.#stored.number, ...[...shown, ...Object.values(this.#remembered)].map((c) => c.number));
    this.#store({ ...this.#stored, number });
    void this.#desk.do(incident, { kind: 'checked_in', minutes, number, at: new Date(clock.now).toISOString() });
  }

  /** The person has read that a timer does not run here. */
  forget(t: Timer): void {
    this.#store({ ...this.#stored, timers: Object.fromEntries(Object.entries(this.#remembered).filter(([incident]) => incident !== t.incident)) });
  }

  /** Stores what stations show now. Call it in an effect. */
  keep(): void {
    if (JSON.stringify(this.#remembered) !== JSON.stringify(this.#stored.timers)) this.#store({ ...this.#stored, timers: this.#remembered });
  }

  /** Asks for the incidents of timers that no frame has brought: they may have been closed or hidden meanwhile. */
  async askForAbsent(): Promise<void> {
    const { county, client } = this.#desk;
    for (const { incident } of this.timers.filter((t) => !county.incidents.has(t.incident) && (t.state === 'running' || t.state === 'called'))) {
      await county.loadIncident(client, incident).catch((e: unknown) => {
        if (e instanceof Problem && [403, 404, 410].includes(e.status)) this.#gone = [...this.#gone, incident];
      });
    }
  }

  #known(remembered: Record<string, Remembered>): Known {
    const { county, outbox, session } = this.#desk;
    const signedOut = session.lapsed || session.refused !== '';
    return { person: session.person?.id ?? '', incidents: county.incidents, remembered, outbox: outbox.items, gone: this.#gone, cutOff: county.cutOff, signedOut };
  }

  #store(next: Stored): void {
    this.#stored = next;
    writeJSON(device, this.#key, next);
  }
}
