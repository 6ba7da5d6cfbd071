import type { Loss, TerritoryChoices, TerritoryPreview } from '../../../lib/api/api';
import { Problem, type Client } from '../../../lib/api/client';
import { newID } from '../../../lib/browser/ids';

/** A checked file, with what people would lose by it. */
export interface Checked {
  preview: TerritoryPreview;
  losses: Loss[];
  confirm?: string;
  /** The version that it would become. */
  version?: number;
  /** Saving it twice makes one change. */
  id: string;
}

export type Step =
  | { state: 'none' }
  | { state: 'sending'; share: number }
  | { state: 'saving' }
  | { state: 'stale' } // not saved, and checked again
  | { state: 'waiting' } // accepted, but not on the record yet
  | { state: 'done' }
  | { state: 'overtaken' } // another change was recorded first
  | { state: 'refused'; error: unknown };

/** How often a change is looked for on the record, in ms. */
const checkEvery = 1_000;

/** A territory's text without its first line, which has the version. */
const areasOf = (text: string): string => text.slice(text.indexOf('\n'));

/** TerritoryChange takes a file of areas from its preview into force. */
export class TerritoryChange {
  file = $state.raw<File>();
  checked = $state.raw<Checked>();
  step = $state.raw<Step>({ state: 'none' });
  readonly busy = $derived(this.step.state === 'sending' || this.step.state === 'saving');
  /** What the admin chose; the station guesses the rest, for each layer of the file. */
  #chosen: TerritoryChoices = {};

  constructor(
    private readonly client: Client,
    /** Loads the territory in force again. */
    private readonly reload: () => Promise<void>,
  ) {}

  open(file: File): Promise<void> {
    [this.file, this.checked, this.#chosen] = [file, undefined, {}];
    return this.choose({});
  }

  /** Checks the file again with other choices. An empty one is guessed again. */
  async choose(more: Partial<Record<keyof TerritoryChoices, string>>, then: Step = { state: 'none' }): Promise<void> {
    if (!this.file) return;
    const chosen = Object.entries({ ...this.#chosen, ...more }).filter(([, value]) => value);
    const form = new FormData();
    form.append('file', this.file);
    this.#chosen = Object.fromEntries(chosen);
    this.step = { state: 'sending', share: 0 };
    try {
      const path = `/v1/territory/preview?${new URLSearchParams(chosen)}`;
      const preview = await this.client.form<TerritoryPreview>(path, form, (share) => (this.step = { state: 'sending', share }));
      const lost = preview.text ? await this.client.change<Pick<Checked, 'losses' | 'confirm' | 'version'>>('/v1/territory/check', { text: preview.text }) : { losses: [] };
      await this.reload();
      [this.checked, this.step] = [{ ...lost, preview, id: newID() }, then];
    } catch (error) {
      // The last preview is not of these choices.
      [this.checked, this.step] = [undefined, { state: 'refused', error }];
    }
  }

  close(): void {
    [this.file, this.checked, this.step] = [undefined, undefined, { state: 'none' }];
  }

  async save(): Promise<void> {
    const { preview, confirm, id, version = 0 } = this.checked ?? {};
    if (!preview?.text || this.busy) return;
    this.step = { state: 'saving' };
    try {
      await this.client.change('/v1/territory', { id, text: preview.text, confirm });
    } catch (error) {
      if (error instanceof Problem && ['stale', 'takes_away'].includes(error.body.code ?? '')) return this.choose({}, { state: 'stale' });
      this.step = { state: 'refused', error };
      return;
    }
    this.close();
    this.step = { state: 'waiting' };
    await this.#watch(version, preview.text);
  }

  /** Polls until that version is in force, and tells whether it is this text. */
  async #watch(version: number, text: string): Promise<void> {
    for (const mine = this.step; this.step === mine; await new Promise((resolve) => setTimeout(resolve, checkEvery))) {
      const now = await this.client.search<{ version: number; text: string }>('/v1/territory').catch(() => undefined);
      if (!now || now.version < version) continue;
      await this.reload();
      if (this.step === mine) this.step = { state: areasOf(now.text) === areasOf(text) ? 'done' : 'overtaken' };
    }
  }
}
