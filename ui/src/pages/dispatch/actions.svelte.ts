import type { Candidate, Shown } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { doForCall, unansweredCall } from '../../lib/desk/support';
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
    else if (does === 'judged' || does === 'archived') void this.desk.decide(i, { kind: does });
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

  readonly merge = (other: string): void => void ([this.otherID, this.dialog] = [other, 'merge']);
  readonly unmerge = (other: string): void => void ([this.otherID, this.dialog] = [other, 'unmerged']);
  readonly step = (id: string): void => void ([this.stepID, this.dialog] = [id, 'stepped']);

  close(): void {
    this.dialog = this.otherID = this.stepID = this.#callID = undefined;
  }

  /** Triggers the button for a command, if the incident has it. The words go into the form that opens. */
  press(by: CommandID, words = ''): boolean {
    const [{ desk }, i] = [this, this.chosen()];
    if (!i) return false;
    const { near, more } = actionButtons(i, desk.county.category(i.category), this.#ringing(i).length > 0, desk.county.otherCells(i.cell).length > 0);
    const button = [...near, ...more].find((a) => a.by === by);
    if (!button) return false;
    if (button.does === 'note' && words) void desk.do(i.id, { kind: 'note', words });
    else {
      if (words) appendToDraft(`${button.does === 'transfer' ? 'transferred' : button.does}.${i.id}`, 'words', words);
      this.act(button.does);
    }
    return true;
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
