import type { Forecast } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { say } from '../../words/words.svelte';

/** Forecaster asks how many people an alarm would reach, and again when the query changes. Make it while a component is initialised. */
export class Forecaster {
  said = $state.raw<Forecast>();
  #trouble = $state(false);

  /** An empty query asks nothing. */
  constructor(desk: () => Desk, query: () => string) {
    const asked = $derived(query());
    $effect(() => {
      let stale = false;
      [this.said, this.#trouble] = [undefined, false];
      if (!asked) return;
      desk().client.get<Forecast>(`/v1/forecast?${asked}`).then(
        (f) => !stale && (this.said = f),
        () => !stale && (this.#trouble = true),
      );
      return () => (stale = true);
    });
  }

  /** Whom a ring reaches; empty until that is known. */
  ringWords(ring: number): string {
    const r = this.said?.rings.find((x) => x.ring === ring);
    if (!r || !this.said) return '';
    const accept = r.accept === undefined ? '' : say('forecast.accept', { n: r.accept, s: this.said.within });
    return say('forecast.people', { people: r.people, reachable: r.reachable }) + accept;
  }

  /** What the figures rest on, or why there are none. */
  get basisWords(): string {
    const { said } = this;
    if (!said) return say(this.#trouble ? 'forecast.trouble' : 'forecast.asking');
    const basis = said.rings.every((r) => r.accept === undefined) ? 'forecast.none' : said.hours ? 'forecast.basis.hours' : 'forecast.basis';
    return `${say(basis, { n: said.alarms })} ${say('forecast.stations', { n: said.answered, of: said.asked })}`;
  }
}
