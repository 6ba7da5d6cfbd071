import type { WarningView } from '../../../lib/api/api';
import { tab } from '../../../lib/browser/storage';
import type { Desk } from '../../../lib/desk/desk.svelte';
import { isCurrent, Warnings, warningChimes } from '../../../lib/desk/warnings.svelte';
import { Draft } from '../../../lib/outbox/draft.svelte';
import { clock, timeLeft } from '../../../lib/time/clock.svelte';

const storedAs = 'hive.dispatch.roll';
/** An order to move asks for a decision so many ms before it expires. */
const expiryNotice = 15 * 60_000;

/** WarningDesk says which roll takes the place of the queue. Make it while a component is initialised. */
export class WarningDesk {
  readonly warnings: Warnings;
  #shownID = $state(tab.read(storedAs) ?? '');
  /** By warning, the time of expiry that the person has acknowledged. */
  readonly noted = new Draft<Record<string, number>>('warning.expiries', {}).value;

  constructor(desk: () => Desk) {
    this.warnings = new Warnings(desk);
    // A warning chimes when it comes. Whatever waits for this desk sounds until it is dealt with.
    const waits = $derived(this.asking.length > 0 || this.all.some((w) => w.unread) || this.expiring.some((w) => w.may_change || w.state === 'expired'));
    $effect(() => {
      const tones = warningChimes(this.warnings.list);
      desk().warningTones = waits ? [...tones, ['warnings', 'unread']] : tones;
    });
  }

  /** The warnings that wait for an answer of the person at this desk. */
  get asking(): WarningView[] {
    return this.warnings.list.filter((w) => w.state === 'open' && w.mine && (!w.mine.answer || w.mine.lacks_words));
  }

  /** Real orders to move that are about to expire, or just have. */
  get expiring(): WarningView[] {
    const orders = this.all.filter((w) => w.terms.move && !w.terms.drill && w.state !== 'ended' && this.noted[w.id] !== w.terms.until);
    return orders.filter((w) => isCurrent(w) && (timeLeft(w.terms.until * 1000, clock.now) ?? Infinity) <= expiryNotice);
  }

  /** The warnings whose roll this desk may read. */
  get all(): WarningView[] {
    return this.warnings.list.filter((w) => w.tally && this.warnings.maySend);
  }

  /** Those that are in force, or have left something to read. */
  get unfinished(): WarningView[] {
    return this.all.filter((w) => w.unread ?? (w.conflict ? isCurrent(w) : w.state === 'open'));
  }

  get shown(): WarningView | undefined {
    return this.all.find((w) => w.id === this.#shownID);
  }

  show(w: WarningView): void {
    this.#shownID = w.id;
    tab.write(storedAs, w.id);
  }

  /** Goes back to the queue. */
  leave(): void {
    this.#shownID = '';
    tab.drop(storedAs);
  }
}
