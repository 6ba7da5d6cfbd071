import { untrack } from 'svelte';
import type { Point, Sector, SectorOffer } from '../lib/api/api';
import type { Desk } from '../lib/desk/desk.svelte';
import { isUnsent, ownStep } from '../lib/duty/ownactions';
import { paced } from '../lib/time/paced';
import { givenSector, takesSectors } from './lead';
import { heldSector, lastMark, storedSector, storeSector } from '../lib/duty/ownsector';
import { poll } from '../lib/time/poll';
import { nearestIn, shapeOf } from './shapes';

type Step = 'taken' | 'left' | 'searched';

/** How long a step can be undone, and how long after it the next touch is taken for a slip of the thumb, in ms. */
const [undoFor, settlesIn] = [5_000, 700];
/** Before asking for an offer a phone waits so many ms: briefly if it has none, longer if others have only taken sectors. */
const [firstPause, laterPause, retryPause] = [50, 2_000, 5_000];
/** An offer is renewed after so many ms at the latest: the searcher walks on, and new sectors may leave the counts as they were. */
const staleAfter = 20_000;
/** How many sectors that were given back a station takes into account. */
const maxGivenBack = 10;

/** Searcher is one person's work on the sectors of a search: the offer, his own sector, and his steps. Create it while a component initialises. */
export class Searcher {
  /** The last step, while it can be undone. */
  undoable = $state.raw<{ sector: Sector; step: Step; until: number }>();
  /** One button stands for successive steps, so a double touch would report a sector as searched. */
  settling = $state(false);
  /** undefined: the station has not answered since the last step. */
  #offer = $state.raw<SectorOffer>();
  #givenBack: string[] = [];
  /** Sends the response that the last step implies. It waits while that can be undone: the record never forgets an arrival. */
  #implied: (() => void) | undefined;
  #timers: ReturnType<typeof setTimeout>[] = [];

  readonly #i = $derived.by(() => this.desk().county.incidents.get(this.id()));
  readonly held = $derived.by(() => heldSector(this.desk(), this.id()));
  /** The last step, while no station has it. */
  readonly unsent = $derived.by(() => [lastMark(this.desk(), this.id())].find((mark) => mark && isUnsent(mark)));
  readonly #wants = $derived.by(() => !this.held && this.#i !== undefined && takesSectors(this.desk(), this.#i));
  readonly given = $derived.by(() => this.#i && givenSector(this.desk(), this.#i));
  /** The leader has given him another sector since the station's answer. */
  readonly #outdated = $derived(Boolean(this.given) && this.given !== this.#offer?.sector?.name);
  readonly offer = $derived(this.#wants && !this.#outdated ? this.#offer : undefined);
  /** His own sector, or else the offered one. */
  readonly sector = $derived(this.held ?? this.offer?.sector);
  /** The next offer is still to come. */
  readonly waits = $derived(this.#wants && !this.offer);
  /** Whether his next step is about a sector. */
  readonly busy = $derived(Boolean(this.sector ?? this.undoable) || this.waits);
  /** The nearest ground of that sector; undefined without a position. */
  readonly nearest = $derived.by(() => {
    const me = this.desk().own.exact;
    return me && this.sector && nearestIn(shapeOf(this.sector.outline), me);
  });
  /** Where his way to the sector ends. It is found from a position rounded to about 100 m, or every step would ask for a new route. */
  readonly goal = $derived.by<Point | undefined>(() => {
    const [me, shape] = [this.desk().own.exact, this.sector && shapeOf(this.sector.outline)];
    if (!me || !shape) return shape?.centre;
    return nearestIn(shape, { lon: Number(me.lon.toFixed(3)), lat: Number(me.lat.toFixed(3)) });
  });

  constructor(
    private readonly desk: () => Desk,
    private readonly id: () => string,
  ) {
    const asks = $derived(this.#wants && !this.unsent && desk().feed.state === 'up');
    const changes = $derived(`${this.#i?.team?.free} ${this.given} ${this.#i?.team?.drawn} ${this.#i?.team?.searched} ${Boolean(desk().own.at)}`);
    $effect(() => {
      const settle = (): void => this.#settle();
      document.addEventListener('visibilitychange', settle); // timers stop in a pocket
      return () => {
        document.removeEventListener('visibilitychange', settle);
        settle();
      };
    });
    $effect(() => {
      if (!asks) return;
      let stopped = false;
      const ask = paced(async () => {
        if (stopped) return;
        const offer = await this.#ask().catch(() => undefined);
        if (offer && !stopped) this.#offer = offer;
        else ask(retryPause);
      });
      $effect(() => {
        void changes;
        ask(untrack(() => this.offer?.sector) ? laterPause : firstPause);
      });
      const stop = poll(() => ask(0), staleAfter, staleAfter);
      return () => {
        stopped = true;
        stop();
      };
    });
  }

  /** Taking a sector is setting off. */
  take(sector: Sector): void {
    this.#undoably(sector, 'taken');
    this.#imply('en_route', ['accepted']);
  }

  /** Who has searched a sector has arrived. */
  searched(sector: Sector): void {
    this.#undoably(sector, 'searched');
    this.#imply('on_scene', ['accepted', 'en_route']);
  }

  giveBack(sector: Sector): void {
    this.#givenBack = [...this.#givenBack, sector.id].slice(-maxGivenBack);
    this.#undoably(sector, 'left');
  }

  /** He leaves the search. Without the mark his sector would be his again if he came back, whoever had it by then. */
  stop(): void {
    if (this.held) this.#mark(this.held, 'left');
    this.#settle();
  }

  undo(): void {
    this.#implied = undefined;
    if (this.undoable) this.#mark(this.undoable.sector, this.undoable.step === 'taken' ? 'left' : 'taken');
    this.undoable = undefined;
  }

  /** The name of the sector that a mark is about, if it is the stored one. */
  nameOf(sector: string): string {
    return [storedSector(this.desk())?.sector].find((s) => s?.id === sector)?.name ?? '';
  }

  #imply(response: 'en_route' | 'on_scene', after: ReturnType<typeof ownStep>[]): void {
    const [desk, id] = [this.desk(), this.id()];
    this.#implied = () => {
      const i = desk.county.incidents.get(id);
      if (i?.alarm.open && after.includes(ownStep(desk, i))) void desk.respond(id, response);
    };
  }

  /** The last step can no longer be undone. */
  #settle(): void {
    this.#implied?.();
    this.#implied = undefined;
    this.undoable = undefined;
  }

  #undoably(sector: Sector, step: Step): void {
    this.#settle();
    this.#mark(sector, step);
    this.undoable = { sector, step, until: Date.now() + undoFor };
    this.settling = true;
    this.#timers.forEach(clearTimeout);
    this.#timers = [setTimeout(() => (this.settling = false), settlesIn), setTimeout(() => this.#settle(), undoFor)];
  }

  #mark(sector: Sector, step: Step): void {
    if (this.#i && step === 'taken') storeSector(this.desk(), this.#i, sector);
    this.#offer = undefined;
    void this.desk().do(this.id(), { kind: 'sector_marked', sector: sector.id, step });
  }

  #ask(): Promise<SectorOffer> {
    const { client, own } = this.desk();
    const query = new URLSearchParams();
    if (own.at) query.set('from', `${own.at.lon.toFixed(4)},${own.at.lat.toFixed(4)}`);
    if (this.#givenBack.length) query.set('not', this.#givenBack.join());
    return client.get(`/v1/incidents/${this.id()}/offer?${query.toString()}`);
  }
}
