import { untrack } from 'svelte';
import type { DutyVillage, WarningView } from '../../lib/api/api';
import { Problem } from '../../lib/api/client';
import type { Desk } from '../../lib/desk/desk.svelte';
import { isCurrent, Warnings } from '../../lib/desk/warnings.svelte';
import { storedWarnings, storeWarnings, type Counts, type OwnAnswer, type Typed, type WarningNote } from '../../lib/duty/warningnotes';
import type { Tone } from '../../lib/sound/sound.svelte';
import { reasonOf } from '../../words/reason';
import { isOrder } from '../../words/warning';
import { say } from '../../words/words.svelte';
import { countsIn, typedOf } from './counts';
import { isShutOut } from './phone';

/** How soon what no station has taken is sent again, in ms. */
export const resendEvery = 3_000;

/** The longest wait of numbers that a station takes, in ms. */
const longestWait = 7 * 86_400_000;

/** The tones of red and orange repeat. */
const tones: Record<WarningView['terms']['level'], Tone> = { red: 'first', orange: 'assigned', yellow: 'other', blue: 'other' };

/** The version does not do for this: it also grows when a desk has the silent villages called again. */
export const wordingOf = ({ state, terms }: WarningView): string => [state, terms.hazard, terms.level, terms.advice].join();

/** A station that is busy, or has not heard of the warning, may take the same request later. */
const isRefusal = (e: unknown): boolean => e instanceof Problem && e.status < 500 && ![401, 404, 408, 429].includes(e.status);

/**
 * Warned is one person's part in the warnings on his phone: it rings, and keeps his answers and numbers until a station has taken
 * them. Create it while a component initialises.
 */
export class Warned {
  readonly #warnings: Warnings;
  #notes = $state<Record<string, WarningNote>>({});
  #sending = false;
  /** What is wrong with the person's last answer or numbers, by warning. */
  trouble = $state<Record<string, string>>({});

  constructor(readonly desk: Desk) {
    const person = desk.session.person?.id;
    const stored = storedWarnings(person);
    this.#notes = stored.notes;
    this.#warnings = new Warnings(() => desk, stored.list);
    $effect(() => storeWarnings(person, { list: this.list.filter((w) => w.state === 'open'), notes: this.#notes }));
    $effect(() => {
      desk.warningTones = this.list.flatMap((w) => this.#toneOf(w));
    });
    $effect(() => {
      if (desk.feed.state !== 'up') return;
      untrack(() => void this.#send());
      const timer = setInterval(() => void this.#send(), resendEvery);
      return () => clearInterval(timer);
    });
  }

  readonly list: WarningView[] = $derived.by(() => (isShutOut(this.desk) ? [] : this.#warnings.list.filter(isCurrent)));

  /** The gravest warning that waits for this person's answer, and may fill the screen: beside an order to move, only another may. */
  get asking(): WarningView | undefined {
    const orders = this.list.filter(isOrder);
    return (orders.length ? orders : this.list).find((w) => this.asks(w));
  }

  asks(w: WarningView): boolean {
    return w.state === 'open' && !w.held && Boolean(w.mine) && !this.answerOf(w);
  }

  answerOf(w: WarningView): OwnAnswer | undefined {
    return this.unsentAnswer(w) ?? (w.mine?.lacks_words ? undefined : w.mine?.answer);
  }

  unsentAnswer(w: WarningView): OwnAnswer | undefined {
    const given = this.#notes[w.id]?.answer;
    const outdated = given?.answer === 'got_it' && given.wording !== undefined && given.wording !== wordingOf(w);
    return given && given.asked >= w.asked && !outdated ? given.answer : undefined;
  }

  answer(w: WarningView, answer: OwnAnswer): void {
    this.#note(w).answer = { answer, version: w.version, asked: w.asked, wording: wordingOf(w) };
    this.trouble[w.id] = '';
    this.markRead(w);
    void this.#send();
  }

  isUnread(w: WarningView): boolean {
    return this.#notes[w.id]?.read !== wordingOf(w);
  }

  markRead(w: WarningView): void {
    this.#note(w).read = wordingOf(w);
  }

  /** What a village's fields show: what was typed, else what waits to be sent, else what the station has. */
  fields(w: WarningView, v: DutyVillage): Typed {
    const note = this.#notes[w.id];
    const counts = note?.unsent[v.id] ?? v.numbers;
    return { ...(counts && typedOf(counts)), ...note?.typed[v.id] };
  }

  /** How far a village's numbers have come. */
  progress(w: WarningView, v: DutyVillage): 'none' | 'typed' | 'unsent' | 'provisional' | 'sent' {
    const note = this.#notes[w.id];
    if (note?.typed[v.id]) return 'typed';
    if (note?.unsent[v.id]) return 'unsent';
    if (!v.numbers) return 'none';
    return v.numbers.provisional ? 'provisional' : 'sent';
  }

  type(w: WarningView, village: string, name: keyof Counts, text: string): void {
    const { typed } = this.#note(w);
    typed[village] = { ...typed[village], [name]: text };
    this.trouble[w.id] = '';
  }

  /** Reports the villages whose numbers were changed. If none were, it reports that the numbers of all still hold. */
  report(w: WarningView): void {
    const note = this.#note(w);
    const all = w.mine?.villages ?? [];
    const changed = all.filter((v) => note.typed[v.id]);
    this.trouble[w.id] = '';
    for (const v of changed.length ? changed : all) {
      const counts = countsIn(this.fields(w, v));
      if (typeof counts === 'string') this.trouble[w.id] = say(`warned.wrong.${counts}`, { village: v.name });
      else [note.unsent[v.id], note.typed[v.id]] = [{ ...counts, given: Date.now() }, undefined];
    }
    void this.#send();
  }

  knocked(w: WarningView, village: string): string[] {
    return this.#notes[w.id]?.knocked[village] ?? [];
  }

  setKnocked(w: WarningView, village: string, doors: string[]): void {
    this.#note(w).knocked[village] = doors;
  }

  #toneOf(w: WarningView): [string, Tone][] {
    const rings = this.asks(w) && (!w.mine?.lacks_words || isOrder(w)); // other new words chime once
    if (rings) return [[`warning/${w.id}/${w.asked}/${wordingOf(w)}`, tones[w.terms.level]]];
    return w.mine && !w.held && this.isUnread(w) ? [[`warning/${w.id}/${wordingOf(w)}`, 'announced']] : [];
  }

  #note(w: WarningView): WarningNote {
    this.#notes[w.id] ??= { at: 0, unsent: {}, typed: {}, knocked: {} };
    const note = this.#notes[w.id] as WarningNote; // read anew, to get the reactive one
    note.at = Date.now();
    return note;
  }

  /** One request at a time, so that older numbers never overtake newer ones. */
  async #send(): Promise<void> {
    if (this.#sending) return;
    this.#sending = true;
    for (const { id } of this.#warnings.list) {
      const note = this.#notes[id];
      if (note) await this.#sendNote(id, note);
    }
    this.#sending = false;
  }

  async #sendNote(id: string, note: WarningNote): Promise<void> {
    const said = note.answer;
    if (said) {
      const result = await this.#post(id, 'answers', { version: said.version, answer: said.answer });
      if (result !== 'later' && note.answer === said) note.answer = undefined;
    }
    for (const [village, counts] of Object.entries(note.unsent)) {
      if (!counts) continue;
      const { given, ...numbers } = counts;
      const waited = Math.floor(Math.min(Date.now() - given, longestWait) / 1000);
      const result = await this.#post(id, 'numbers', { village, ...numbers, ...(waited > 0 && { waited }) });
      if (result === 'later' || note.unsent[village] !== counts) continue;
      if (result === 'refused') note.typed[village] = { ...typedOf(counts), ...note.typed[village] };
      note.unsent[village] = undefined;
    }
  }

  async #post(id: string, what: 'answers' | 'numbers', body: object): Promise<'taken' | 'refused' | 'later'> {
    try {
      this.#warnings.take(await this.desk.client.post<WarningView>(`/v1/warnings/${id}/${what}`, body));
      return 'taken';
    } catch (e) {
      if (!isRefusal(e)) return 'later';
      this.trouble[id] = reasonOf(e);
      await this.#warnings.load();
      return 'refused';
    }
  }
}
