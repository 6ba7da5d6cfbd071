import type { Candidate, Shown } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { doForCall, unansweredCall } from '../../lib/desk/support';
import { isClosed } from '../../lib/incident/closed';
import { deciding } from '../../lib/incident/decisions';
import { awaitsDesk } from '../../lib/incident/uptake';
import { appendToDraft } from '../../lib/outbox/draft.svelte';
import { clock } from '../../lib/time/clock.svelte';
import { actionButtons, may, type ActionButton, type IncidentDialog } from './buttons';
import type { CommandID } from './commands';

/** Actions does what buttons, keys and commands ask for the selected incident, and knows which of its dialogs is open. */
export class Actions {
  dialog = $state<IncidentDialog>();
  /** The other incident of a merge. */
  otherID = $state<string>();
  stepID = $state<string>();
  /** The call for support for which the dialog chooses people. */
  #callID: string | undefined;

  constructor(
    private readonly current: () => Desk,
    private readonly chosen: () => Shown | undefined,
  ) {}

  /** The desk is replaced when another person takes over. */
  private get desk(): Desk {
    return this.current();
  }

  readonly act = (does: ActionButton['does'], call?: string): void => {
    const i = this.chosen();
    if (!i) return;
    this.#callID = does === 'assign' ? call : undefined;
    if (does === 'take') this.#take(i);
    else if (does === 'acknowledged') void this.desk.do(i.id, { kind: does });
    else this.dialog = does;
  };

  readonly send = (people: Candidate[], words = '', to = this.chosen()): void => {
    if (!to) return;
    const { desk } = this;
    this.#stopAlarms(to);
    const call = this.#callID ?? unansweredCall(to, clock.now)?.event;
    for (const [k, p] of people.entries()) {
      const action = { kind: 'assigned' as const, person: p.person, ...(words ? { words } : {}) };
      // Only the first assignment is based on what the screen shows; the later ones know of the first.
      if (call) doForCall(desk, to.id, call, k ? action : deciding(to, action));
      else void (k ? desk.do(to.id, action) : desk.decide(to, action));
    }
  };

  readonly merge = (other?: string): void => void ([this.otherID, this.dialog] = [other, 'merge']);
  readonly unmerge = (other: string): void => void ([this.otherID, this.dialog] = [other, 'unmerged']);
  readonly step = (id: string): void => void ([this.stepID, this.dialog] = [id, 'stepped']);

  close(): void {
    this.dialog = this.otherID = this.stepID = this.#callID = undefined;
  }

  /** Does what a command asks, if the incident allows it. The words go into the form that opens. */
  press(by: CommandID, words = ''): boolean {
    const [{ desk }, i] = [this, this.chosen()];
    if (!i) return false;
    if (by === 'note') {
      if (words && may(i, 'note')) void desk.do(i.id, { kind: 'note', words });
      return may(i, 'note');
    }
    const does = this.#actionOf(by, i);
    if (!does) return false;
    if (words) appendToDraft(`${does === 'transfer' ? 'transferred' : does}.${i.id}`, 'words', words);
    this.act(does);
    return true;
  }

  /** Clues and merging keep their keys on incidents that show no button for them. */
  #actionOf(by: CommandID, i: Shown): ActionButton['does'] | undefined {
    if (by === 'clue' || by === 'merge') return !isClosed(i) && may(i, by === 'clue' ? 'clue' : 'merged') ? by : undefined;
    const { county } = this.desk;
    const { near, more } = actionButtons(i, county.category(i.category), { rings: this.#ringing(i).length > 0, elsewhere: county.otherCells(i.cell).length > 0, undoes: false });
    return [...near, ...more].find((a) => a.by === by)?.does;
  }

  /** Accepts an incident: stops its tone here, and registers it if nobody has taken it. */
  #take(i: Shown): void {
    this.#stopAlarms(i);
    if (awaitsDesk(i) && may(i, 'registered')) void this.desk.decide(i, { kind: 'registered' });
  }

  #ringing(i: Shown): Desk['alarms']['ringing'] {
    return this.desk.alarms.ringing.filter((r) => r.frame.incident === i.id && !r.frame.support);
  }

  #stopAlarms(i: Shown): void {
    for (const r of this.#ringing(i)) this.desk.opened(r);
    this.desk.alarms.answered(i.id);
  }
}
