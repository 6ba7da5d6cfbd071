import type { WarningView } from '../../../lib/api/api';
import { tab } from '../../../lib/browser/storage';
import type { Desk } from '../../../lib/desk/desk.svelte';
import { Warnings, warningChimes } from '../../../lib/desk/warnings.svelte';

const storedAs = 'hive.dispatch.roll';

/** WarningDesk says which roll takes the place of the queue. Make it while a component is initialised. */
export class WarningDesk {
  readonly warnings: Warnings;
  #shownID = $state(tab.read(storedAs) ?? '');

  constructor(desk: () => Desk) {
    this.warnings = new Warnings(desk);
    // A warning sounds when it comes, and again when it calls this desk. Replies sound until all are read.
    $effect(() => {
      const tones = warningChimes(this.warnings.list);
      desk().warningTones = this.all.some((w) => w.unread) ? [...tones, ['replies', 'unread']] : tones;
    });
  }

  /** The warnings that wait for an answer of the person at this desk. */
  get asking(): WarningView[] {
    return this.warnings.list.filter((w) => w.state === 'open' && w.mine && !w.mine.answer);
  }

  /** The warnings whose roll this desk may read. */
  get all(): WarningView[] {
    return this.warnings.list.filter((w) => w.tally);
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
