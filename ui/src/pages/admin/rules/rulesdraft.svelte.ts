import type { ConfigLosses, RuleEdit, RuleField, RuleMistake, RuleRow, RulesForm, Submitted, Text } from '../../../lib/api/api';
import { Problem, type Client } from '../../../lib/api/client';
import { newID } from '../../../lib/browser/ids';
import { readJSON, tab, writeJSON } from '../../../lib/browser/storage';
import { type Clash, merge } from './rulesmerge';

/** What is not saved yet. It survives a reload. */
interface Unsaved {
  /** The YAML that the edits are applied to; empty: not read yet. */
  base: string;
  /** The name of the file that base came from. */
  file?: string;
  edits: RuleEdit[];
  /** What the edits overrule of another admin's change. */
  clashes?: Clash[];
  /** A station has taken it, but it is not in force yet. */
  sent?: boolean;
}

export type ListVerb = 'add' | 'remove' | 'up';

const storeKey = 'hive.rules.unsaved';
const nothing: Unsaved = { base: '', edits: [] };

type Where = Pick<RuleMistake, 'section' | 'row' | 'field'>;
const sameRow = (a: Where, b: Where): boolean => a.section === b.section && a.row === b.row;
const sameField = (a: Where, b: Where): boolean => sameRow(a, b) && (a.field ?? '') === (b.field ?? '');
const placeOf = (row: RuleRow, field = ''): Pick<RuleEdit, 'section' | 'row' | 'field'> => ({ section: row.section as RuleEdit['section'], row: row.id, field });

/** RulesDraft holds an admin's edits of the rules. The station applies them to the YAML, and judges the result. */
export class RulesDraft {
  form = $state.raw<RulesForm>();
  unsaved = $state.raw<Unsaved>(readJSON(tab, storeKey, nothing));
  /** Why the form could not be brought up to date. */
  trouble = $state.raw<unknown>();
  /** The version that the last save has put in force. */
  saved = $state<number>();
  /** The edits that the form has. */
  #checked = $state.raw<RuleEdit[]>();
  #asked = 0;

  constructor(private readonly client: Pick<Client, 'change' | 'record'>) {}

  get changed(): boolean {
    return this.unsaved.edits.length > 0 || this.unsaved.file !== undefined;
  }

  /** Other rules have come into force since the edits began. */
  get stale(): boolean {
    return this.form !== undefined && this.form.version !== this.form.in_force;
  }

  /** Something has been typed that the form lacks. */
  get unchecked(): boolean {
    return this.#checked !== this.unsaved.edits;
  }

  /** The clashes whose edits have not been taken back. */
  get clashes(): Clash[] {
    return (this.unsaved.clashes ?? []).filter((c) => this.unsaved.edits.some((e) => sameField(e, c)));
  }

  /** What stands in a field: as it was typed, even if the station has refused it. */
  value(row: RuleRow, field: RuleField): string {
    return this.unsaved.edits.filter((e) => sameField(e, placeOf(row, field.id))).pop()?.value ?? field.value;
  }

  edited(row: RuleRow): boolean {
    return this.unsaved.edits.some((e) => sameRow(e, placeOf(row)));
  }

  /** The mistakes of a row, or only those of one field; '' gives those of no field. */
  mistakes(row: RuleRow, field?: string): RuleMistake[] {
    return (this.form?.mistakes ?? []).filter((m) => (field === undefined ? sameRow : sameField)(m, placeOf(row, field)));
  }

  /** Keeps what is typed; check sends it. */
  set(row: RuleRow, field: RuleField, value: string): void {
    const replaced = [field.id, value ? field.excludes : undefined];
    this.#edit({ do: 'set', ...placeOf(row, field.id), value }, (e) => e.do === 'set' && replaced.includes(e.field));
  }

  /** Adds a row, and returns its id. */
  async add(section: RuleEdit['section'], name = '', from = ''): Promise<string> {
    const row = `own_${newID().replace(/-/g, '').slice(-8)}`;
    this.#edit({ do: 'add', section, row, value: name, from }, () => false);
    await this.check();
    return row;
  }

  remove(row: RuleRow): Promise<boolean> {
    this.#edit({ do: 'remove', ...placeOf(row) }, (e) => e.do === 'set');
    return this.check();
  }

  /** Takes or declines an offer; without a verb, the answer is taken back. */
  answer(offer: string, verb?: 'take' | 'decline'): Promise<boolean> {
    const where = { section: 'offers', row: offer } as const;
    const edits = this.unsaved.edits.filter((e) => !sameRow(e, where));
    return this.#begin({ ...this.unsaved, sent: false, edits: verb ? [...edits, { do: verb, ...where }] : edits });
  }

  /** Adds an item to a list by its name, or removes or moves one by its id. If that makes a mistake, it is taken back and returned. */
  async changeList(row: RuleRow, list: RuleField, verb: ListVerb, value: string): Promise<Text | undefined> {
    if (this.unchecked) await this.check();
    const [before, known] = [this.unsaved, (this.form?.mistakes ?? []).map((m) => JSON.stringify([m.row, m.field, m.what]))];
    this.#edit({ do: 'set', ...placeOf(row, `${list.id}.${verb}`), value }, (e) => verb === 'remove' && Boolean(e.field?.startsWith(`${list.id}.${value}.`)));
    if (!(await this.check())) return undefined;
    const made = this.form?.mistakes.find((m) => !known.includes(JSON.stringify([m.row, m.field, m.what])));
    if (made) await this.#begin(before);
    return made?.what;
  }

  /** Appends an edit, and drops the earlier ones of its row that it replaces. Those that a copy was made with stay. */
  #edit(edit: RuleEdit, replaces: (e: RuleEdit) => boolean): void {
    const { edits } = this.unsaved;
    const copied = edits.map((e) => e.from).lastIndexOf(edit.row);
    this.#keep({ ...this.unsaved, sent: false, edits: [...edits.filter((e, k) => k < copied || !sameRow(e, edit) || !replaces(e)), edit] });
  }

  /** The edits that a mistake is about: those of its field, a removal that was refused, or all of a row that is not there. */
  causes(m: RuleMistake): RuleEdit[] {
    const there = this.form?.rows.some((r) => sameRow(placeOf(r), m));
    return this.unsaved.edits.filter((e) => (there ? e.do !== 'add' && sameField(e, m) : sameRow(e, m)));
  }

  takeBack(m: RuleMistake): Promise<boolean> {
    const causes = this.causes(m);
    return this.#begin({ ...this.unsaved, edits: this.unsaved.edits.filter((e) => !causes.includes(e)) });
  }

  undo(): Promise<boolean> {
    return this.#begin({ ...this.unsaved, sent: false, edits: this.unsaved.edits.slice(0, -1) });
  }

  discard(): Promise<boolean> {
    return this.#begin(nothing);
  }

  /** Makes the same edits in the rules that are in force now. */
  async redo(): Promise<void> {
    const { base: text, edits } = this.unsaved;
    try {
      const [old, mine, now] = await Promise.all([this.#ask({ text }), this.#ask({ text, edits }), this.#ask({})]);
      if (edits !== this.unsaved.edits) return; // more was typed meanwhile; the offer stays
      const merged = merge(edits, { old, mine, now });
      const earlier = this.clashes.filter((c) => !merged.clashes.some((d) => sameField(c, d) && c.ring === d.ring));
      await this.#begin({ base: now.text, edits: merged.edits, clashes: [...earlier, ...merged.clashes] });
    } catch (e) {
      this.trouble = e;
    }
  }

  /** Begins again from a file. It throws if the station cannot read the file, and then nothing changes. */
  async open(file: string, text: string): Promise<void> {
    await this.#ask({ text });
    await this.#begin({ base: text, file, edits: [] });
  }

  #begin(unsaved: Unsaved): Promise<boolean> {
    this.#keep(unsaved);
    return this.check();
  }

  #keep(unsaved: Unsaved): void {
    this.#asked++; // an answer that is on its way lacks this
    [this.unsaved, this.saved] = [unsaved, undefined];
    writeJSON(tab, storeKey, unsaved);
  }

  /** Asks for the form with all edits. It returns whether the form has them now. */
  async check(): Promise<boolean> {
    const mine = ++this.#asked;
    const { base, sent, edits } = this.unsaved;
    try {
      // Edits need a text of a known version: otherwise they would silently be made in somebody else's newer rules.
      const first = base ? undefined : await this.#ask({});
      const text = first?.text ?? base;
      const form = first && !edits.length ? first : await this.#ask({ text, edits });
      if (mine !== this.#asked) return false;
      if (form.version !== form.in_force && (!this.changed || (sent && !form.differences.length))) {
        await this.discard();
        this.saved = sent ? form.in_force : undefined;
        return false;
      }
      if (!base) this.#keep({ ...this.unsaved, base: text });
      [this.form, this.trouble, this.#checked] = [form, undefined, edits];
      return true;
    } catch (e) {
      if (mine === this.#asked) this.trouble = e;
      return false;
    }
  }

  #ask(body: { text?: string; edits?: RuleEdit[] }): Promise<RulesForm> {
    return this.client.change<RulesForm>('/v1/rules/form', body);
  }

  /** Asks what a text would take away. */
  losses(text: string): Promise<ConfigLosses> {
    return this.#unlessStale(this.client.change<ConfigLosses>('/v1/rules/check', { text }));
  }

  /** Sends a text. A second try with the same id makes no second change. */
  async save(id: string, text: string, confirm = ''): Promise<void> {
    await this.#unlessStale(this.client.record<Submitted>('/v1/rules', { id, text, confirm }));
    await this.#begin({ ...this.unsaved, sent: true });
  }

  async #unlessStale<T>(answer: Promise<T>): Promise<T> {
    try {
      return await answer;
    } catch (e) {
      if (e instanceof Problem && e.body.code === 'stale') await this.check();
      throw e;
    }
  }
}

/** Decodes a file of rules; undefined: it is neither UTF-8 nor UTF-16, and reading it would garble its Chinese. */
export function textOf(bytes: Uint8Array): string | undefined {
  const encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}
