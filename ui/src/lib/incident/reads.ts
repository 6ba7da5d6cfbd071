import type { Category, Shown } from '../api/api';

/** Why somebody opens a sealed incident: what the screen offers. */
export const readReasons = ['handling', 'check', 'requested', 'audit'] as const;
export type ReadReason = (typeof readReasons)[number];

/** A reading is recorded once an hour, so the reason is asked for as often, in ms. */
const askEvery = 3_600_000;

/** ReadQuestions knows which incidents of this page wait for the reason of opening them. */
export class ReadQuestions {
  readonly #openedAt = new Map<string, number>();

  /** Whether to ask before i is shown. An open alarm is a reason, and so is being sent. */
  asks(i: Shown | undefined, c: Category | undefined, me: string | undefined): boolean {
    if (!i || !(i.sealed || c?.sealed) || i.drill || i.raised_by === me) return false;
    const sent = i.assigned?.some((a) => a.person === me) || i.answers?.some((a) => a.person === me && a.step !== 'declined');
    return !i.alarm.open && !sent && Date.now() - (this.#openedAt.get(i.id) ?? 0) >= askEvery;
  }

  opened(id: string): void {
    this.#openedAt.set(id, Date.now());
  }
}
