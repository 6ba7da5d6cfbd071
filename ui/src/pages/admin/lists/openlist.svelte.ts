import type { ListChoices, ListPreview, ListProgress, ListQuestion, ListWord, Text } from '../../../lib/api/api';
import { type Client, Problem } from '../../../lib/api/client';
import { draftOf, saveDraft } from '../../../lib/outbox/draft.svelte';
import { newID } from '../../../lib/browser/ids';
import { reasonOf } from '../../../words/reason';
import { say } from '../../../words/words.svelte';

/** api.MaxListFile. A browser hides the station's refusal of a larger upload behind a network error. */
const maxMegabytes = 32;
/** How long further answers are waited for before the list is checked again, in ms. */
const answerPause = 400;

/** What the clerk has said about a list. */
interface Answers {
  columns: Record<string, string>;
  words: ListWord[];
  for_all: Record<string, string>;
}

/** What outlives a reload. The file does not: it may hold identity numbers. */
type Saved = { answers: Answers; file: string; applying: boolean };

/** How far an import has come. cut: the answer broke off, so more than done may have been applied. */
export interface Run extends ListProgress {
  state: 'applying' | 'finished' | 'failed' | 'cut';
  notes: Text[];
}

const noAnswers: Answers = { columns: {}, words: [], for_all: {} };

export const keyOf = (w: Pick<ListWord, 'column' | 'word'>): string => `${w.column} ${w.word}`;

/** OpenList takes one file after another from preview to import. */
export class OpenList {
  /** A copy of the chosen file, which the clerk may go on editing. */
  file = $state.raw<File>();
  answers = $state.raw(noAnswers);
  /** The name of another file for which the answers were given. */
  carriedFrom = $state('');
  /** The name of a file whose import a reload has cut off. */
  interrupted = $state('');
  preview = $state.raw<ListPreview>();
  /** The headers and words that the clerk was asked about. They keep their place when she has answered. */
  askedHeaders = $state.raw<string[]>([]);
  askedWords = $state.raw<string[]>([]);
  checking = $state(false);
  /** Why the file has no preview that fits the answers. */
  trouble = $state.raw<() => string>();
  /** Why the last confirmation changed nothing. */
  refusal = $state.raw<() => string>();
  accept = $state(false);
  skipWrong = $state(false);
  /** Holds for one file: the next may name other streets. */
  addStreets = $state(false);
  run = $state.raw<Run>();

  #extra: ListChoices = {};
  #answeredFor = '';
  #latest = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly client: Pick<Client, 'form' | 'steps'>,
    private readonly kind: string,
  ) {
    const saved = draftOf(`list.${kind}`) as Saved | undefined;
    if (!saved) return;
    [this.answers, this.#answeredFor] = [saved.answers, saved.file];
    if (saved.applying) this.interrupted = saved.file;
  }

  get applying(): boolean {
    return this.run?.state === 'applying';
  }

  get answered(): boolean {
    const { columns, words, for_all } = this.answers;
    return Object.keys(columns).length + words.length + Object.keys(for_all).length > 0;
  }

  /** Whether the preview is the one for the answers, and the clerk has agreed to all that needs it. */
  get ready(): boolean {
    const p = this.preview;
    if (!p?.confirm || this.checking || this.trouble || this.run) return false;
    return (p.counts.losing === 0 || this.accept) && (p.counts.wrong === 0 || this.skipWrong);
  }

  /** Takes the files that were chosen or dropped. The answers stay: it is usually the same list, corrected. */
  async choose(files: File[]): Promise<void> {
    const [file] = files;
    if (!file || this.applying) return;
    if (this.run?.state === 'finished') this.answers = noAnswers;
    this.#close();
    if (files.length > 1) return void (this.trouble = () => say('list.one'));
    if (file.size > maxMegabytes << 20) return void (this.trouble = () => say('list.large', { n: maxMegabytes }));
    const mine = this.#latest.signal;
    const bytes = await file.arrayBuffer().catch(() => undefined);
    if (mine.aborted) return;
    if (!bytes) return void (this.trouble = () => say('list.unreadable', { file: file.name }));
    this.file = new File([bytes], file.name);
    this.carriedFrom = this.answered && this.#answeredFor !== file.name ? this.#answeredFor : '';
    this.#answeredFor = file.name;
    await this.check();
  }

  abandon(): void {
    this.#close();
    this.answers = noAnswers;
    this.#save();
  }

  forgetAnswers(): void {
    this.carriedFrom = '';
    this.#answer(noAnswers);
  }

  setColumn(header: string, column: string): void {
    this.#answer({ columns: { ...this.answers.columns, [header]: column } });
  }

  setWord({ column, word }: Pick<ListQuestion, 'column' | 'word'>, means: string): void {
    const others = this.answers.words.filter((w) => keyOf(w) !== keyOf({ column, word }));
    this.#answer({ words: means ? [...others, { column, word, means }] : others });
  }

  setForAll(column: string, value: string): void {
    this.#answer({ for_all: Object.fromEntries(Object.entries({ ...this.answers.for_all, [column]: value }).filter(([, v]) => v)) });
  }

  setAddStreets(add: boolean): void {
    this.addStreets = add;
    void this.check();
  }

  /** Sets the choices that the kind of list adds, and brings an open preview up to date. */
  refresh(extra: ListChoices): void {
    this.#extra = extra;
    if (!this.run) void this.check();
  }

  async check(): Promise<void> {
    if (!this.file || this.applying) return;
    const mine = this.#outdate();
    [this.checking, this.run] = [true, undefined];
    try {
      const preview = await this.client.form<ListPreview>(`/v1/lists/${this.kind}/check`, this.#form(this.file), () => undefined, mine);
      if (!mine.aborted) this.#show(preview);
    } catch (e) {
      if (!mine.aborted) this.trouble = () => reasonOf(e);
    }
    if (!mine.aborted) this.checking = false;
  }

  /** Applies the preview, and resolves to whether anything may have changed. */
  async apply(): Promise<boolean> {
    const { file, preview } = this;
    if (!file || !preview?.confirm || !this.ready) return false;
    let run: Run = { state: 'applying', done: 0, total: preview.counts.added + preview.counts.changed, notes: [] };
    [this.run, this.refusal] = [run, undefined];
    this.#save();
    window.addEventListener('beforeunload', holdPage);
    try {
      const form = this.#form(file, { id: newID(), confirm: preview.confirm, accept: this.accept });
      await this.client.steps<ListProgress>(`/v1/lists/${this.kind}`, form, (step) => {
        this.run = run = { ...step, state: 'applying', notes: step.note ? [...run.notes, step.note] : run.notes };
      });
    } catch (e) {
      // An error without a code is a proxy's, and says nothing about what the station did.
      if (e instanceof Problem && e.body.code) return this.#refused(e);
    } finally {
      window.removeEventListener('beforeunload', holdPage);
    }
    this.run = { ...run, state: run.finished ? 'finished' : run.failed ? 'failed' : 'cut' };
    this.#save();
    return true;
  }

  async #refused(e: Problem): Promise<false> {
    const stale = e.body.code === 'list_changed' || e.body.code === 'list_losses';
    this.run = undefined;
    this.refusal = () => (stale ? say('list.stale') : say('list.refused', { why: reasonOf(e) }));
    this.#save();
    if (stale) await this.check();
    return false;
  }

  #show(p: ListPreview): void {
    const was = this.preview;
    // She has agreed to the rows that she saw.
    if (p.confirm !== was?.confirm || p.counts.wrong !== was?.counts.wrong) this.accept = this.skipWrong = false;
    const headers = p.headers.filter((h) => !h.column).map((h) => h.header);
    this.askedHeaders = distinct([...this.askedHeaders, ...Object.keys(this.answers.columns), ...headers]);
    this.askedWords = distinct([...this.askedWords, ...[...p.questions, ...p.meanings.filter((q) => q.column === 'sheet'), ...this.answers.words].map(keyOf)]);
    [this.preview, this.trouble] = [p, undefined];
  }

  #answer(some: Partial<Answers>): void {
    this.answers = { ...this.answers, ...some };
    this.#save();
    this.#outdate();
    [this.checking, this.refusal] = [true, undefined];
    this.#timer = setTimeout(() => void this.check(), answerPause);
  }

  /** Drops the checks that are planned or under way. The station reads one file at a time, so the next would wait for them all. */
  #outdate(): AbortSignal {
    clearTimeout(this.#timer);
    this.#latest.abort();
    this.#latest = new AbortController();
    return this.#latest.signal;
  }

  #close(): void {
    this.#outdate();
    this.file = this.preview = this.run = this.trouble = this.refusal = undefined;
    this.carriedFrom = this.interrupted = '';
    [this.askedHeaders, this.askedWords, this.checking, this.addStreets] = [[], [], false, false];
  }

  /** Wrong rows are always skipped here, so that agreeing to it needs no further check; ready asks for her consent. */
  #form(file: File, more: ListChoices = {}): FormData {
    const form = new FormData();
    form.append('choices', JSON.stringify({ ...this.#extra, ...this.answers, ...(this.addStreets && { add_streets: true }), skip_wrong: true, ...more }));
    form.append('file', file);
    return form;
  }

  #save(): void {
    const saved: Saved = { answers: this.answers, file: this.#answeredFor, applying: this.applying };
    saveDraft(`list.${this.kind}`, this.applying || (this.answered && this.run?.state !== 'finished') ? saved : undefined);
  }
}

const distinct = (all: string[]): string[] => [...new Set(all)];

/** Makes the browser ask before the page is left, which would end the import. */
function holdPage(e: BeforeUnloadEvent): void {
  e.preventDefault();
  e.returnValue = 'importing'; // older browsers need it
}
