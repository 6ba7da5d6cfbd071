import { newID } from '../browser/ids';
import { device, readJSON, tab, writeJSON } from '../browser/storage';

const key = 'hive.visit.secret';

interface Kept {
  secret: string;
  used: boolean;
}

/**
 * VisitSecret stands for the present visitor of a kiosk. Every session that names it, at any station, has the reports that were
 * made with it. Once used it is stored like the outbox, so that a call for help survives a restart of the browser.
 */
export class VisitSecret {
  #kept = readJSON<Kept | null>(tab, key, null) ?? readJSON<Kept>(device, key, { secret: newID(), used: false });

  get secret(): string {
    writeJSON(tab, key, this.#kept); // the token that names it survives a reload, too
    return this.#kept.secret;
  }

  /** Whether a report was made or unlocked with it. */
  get used(): boolean {
    return this.#kept.used;
  }

  use(): void {
    this.#kept.used = true;
    for (const storage of [tab, device]) writeJSON(storage, key, this.#kept);
  }

  /** Forgets the secret for another. */
  replace(next: string): void {
    if (readJSON<Kept | null>(device, key, null)?.secret === this.#kept.secret) device.drop(key);
    this.#kept = { secret: next, used: false };
    writeJSON(tab, key, this.#kept);
  }
}
