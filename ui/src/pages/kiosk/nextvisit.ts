import type { SessionAnswer } from '../../lib/api/api';
import { newID } from '../../lib/browser/ids';
import type { Desk } from '../../lib/desk/desk.svelte';
import { isKept } from '../../lib/outbox/outbox.svelte';
import type { Visit } from './visit.svelte';

/** The data format from which on stations know visits. */
const formatRights = 15;
/** For so many ms a visit must have been over: after a restart the frames of its open alarms are still to come. */
export const overFor = 3_000;
/** After so many ms a failed request is repeated. */
const retryAfter = 30_000;

/** NextVisit gives the kiosk a new token when a visitor has left, and removes that visitor's reports from the page. */
export class NextVisit {
  #due = Infinity;

  constructor(
    private readonly desk: Desk,
    private readonly visit: Visit,
  ) {}

  /** Called every second. The present token works until the new one is here, so that no alarm waits for it. */
  async tick(now: number): Promise<void> {
    if (!this.#isOver()) this.#due = Infinity;
    else if (this.#due === Infinity) this.#due = now + overFor;
    if (now < this.#due) return;
    this.#due = now + retryAfter;
    const { client, feed, session } = this.desk;
    const [base, visit] = [feed.base, newID()];
    const answer = await client.post<SessionAnswer>('/v1/kiosk/visit', { visit }).catch(() => undefined);
    if (!answer || !this.#isOver()) return;
    session.visit.replace(visit);
    session.replaceToken(base, answer);
    this.#forgetReports();
    feed.reconnect();
  }

  #isOver(): boolean {
    const { county, feed, outbox, session } = this.desk;
    if (!session.visit.used || feed.state !== 'up' || !county.knows(formatRights)) return false;
    const reading = this.visit.calls.length > 0 || ['found', 'lookup'].includes(this.visit.front.at);
    const sending = !outbox.restored || outbox.items.some((i) => i.state !== 'refused' && !isKept(i.kept));
    // A press of the red button is listed again if those who answered it turn back.
    const pressed = [...county.incidents.values()].some((i) => i.category === 'panic' && i.mine?.raised && i.alarm.open);
    return !reading && !sending && !pressed;
  }

  /** Of a public alarm the clue card stays. */
  #forgetReports(): void {
    const { county, photos } = this.desk;
    county.catchUp();
    for (const i of [...county.incidents.values()]) {
      const isPublic = i.alarm.open && !i.unconfirmed && county.category(i.category)?.wakes.includes('kiosk');
      if (i.mine?.raised && !isPublic) for (const hash of county.withdraw(i.id)) photos.drop(hash);
      else if (i.mine?.raised) void county.loadIncident(this.desk.client, i.id).catch(() => undefined);
    }
  }
}
