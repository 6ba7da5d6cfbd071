import type { MapPreview } from '../../../lib/api/api';
import type { BaseMap } from '../../../lib/geo/basemap.svelte';
import { type Client, Problem } from '../../../lib/api/client';
import { draftOf, saveDraft } from '../../../lib/outbox/draft.svelte';

/** What the admin enters about the files of a new base map. */
export interface Wish {
  title: string;
  credit: string;
  datum: string;
}

/** The result of the last change. */
export type Outcome =
  | { state: 'none' }
  | { state: 'sending'; share: number }
  | { state: 'working' } // all sent; the station is building the map
  | { state: 'confirming' }
  | { state: 'waiting' } // accepted, but not on the record yet
  | { state: 'done' }
  | { state: 'gone' }
  | { state: 'refused'; error: unknown };

/** How often a change is looked for on the record, in ms, and how many times. */
const checkEvery = 2_000;
const maxChecks = 150;

const previewDraft = 'basemap.preview';

/** The preview that was open before a reload, unless it has expired. */
function keptPreview(): MapPreview | undefined {
  const kept = draftOf(previewDraft) as MapPreview | undefined;
  return kept && Date.parse(kept.until) > Date.now() ? kept : undefined;
}

/** MapChange previews a base map and puts it in force, or removes the one in force. */
export class MapChange {
  outcome = $state.raw<Outcome>({ state: 'none' });
  preview = $state.raw(keptPreview());
  /** Counts the maps that a station has accepted. */
  accepted = $state(0);
  readonly busy = $derived(['sending', 'working', 'confirming'].includes(this.outcome.state));

  constructor(
    private readonly client: Client,
    private readonly basemap: BaseMap,
  ) {}

  /** Uploads the files for a preview. */
  async check(files: File[], wish: Wish): Promise<void> {
    const form = new FormData();
    for (const [field, text] of Object.entries(wish)) if (text.trim()) form.append(field, text.trim());
    for (const file of files) form.append('file', file);
    this.outcome = { state: 'sending', share: 0 };
    try {
      const preview = await this.client.form<MapPreview>('/v1/map/check', form, (share) => (this.outcome = share < 1 ? { state: 'sending', share } : { state: 'working' }));
      await this.basemap.load(this.client).catch(() => undefined); // it was compared with the map in force now
      this.#show(preview);
      this.outcome = { state: 'none' };
    } catch (error) {
      this.outcome = { state: 'refused', error };
    }
  }

  async confirm(): Promise<void> {
    const confirm = this.preview?.confirm;
    this.outcome = { state: 'confirming' };
    if (!(await this.#make('done', () => this.#confirm(confirm)))) {
      await this.basemap.load(this.client).catch(() => undefined); // another map may be in force by now
      return;
    }
    this.accepted++;
    this.#show(undefined);
  }

  /** The station answers a stale preview with a new one. */
  async #confirm(confirm: string | undefined): Promise<void> {
    try {
      await this.client.change('/v1/map/confirm', { confirm });
    } catch (e) {
      if (e instanceof Problem && e.body.preview) this.#show(e.body.preview);
      throw e;
    }
  }

  discard(): void {
    this.#show(undefined);
    this.outcome = { state: 'none' };
  }

  #show(preview: MapPreview | undefined): void {
    this.preview = preview;
    saveDraft(previewDraft, preview && { ...preview });
  }

  end(): Promise<boolean> {
    return this.#make('gone', () => this.client.drop('/v1/map'));
  }

  async #make(then: 'done' | 'gone', send: () => Promise<unknown>): Promise<boolean> {
    const before = this.basemap.inForce?.version;
    try {
      await send();
      this.outcome = { state: 'waiting' };
      void this.#watch(before, then);
      return true;
    } catch (error) {
      this.outcome = { state: 'refused', error };
      return false;
    }
  }

  /** Polls until another map is in force, which means that the change is on the record. */
  async #watch(before: number | undefined, then: 'done' | 'gone'): Promise<void> {
    const mine = this.outcome;
    for (let k = 0; k < maxChecks && this.outcome === mine; k++) {
      await this.basemap.load(this.client).catch(() => undefined);
      if (this.basemap.inForce?.version !== before) {
        this.outcome = { state: then };
        return;
      }
      await new Promise((resolve) => setTimeout(resolve, k === 0 ? checkEvery / 4 : checkEvery));
    }
  }
}
