import { readJSON, tab, writeJSON } from '../browser/storage';

// Drafts keep the input of forms until a station has accepted it: through a closed dialog, a reload, and a refusal. They
// are stored in this tab alone and deleted at sign-out.

const draftsKey = 'hive.drafts';
const sentKey = 'hive.drafts.sent';
/** How many drafts are kept, and how many sent ones can be restored; the newest win. */
const maxDrafts = 40;

type Fields = Record<string, unknown>;
interface Sent {
  item: string;
  name: string;
  value: Fields;
}

/** The draft of a form that manages its own fields. */
export const draftOf = (name: string): Fields | undefined => drafts()[name];

const drafts = (): Record<string, Fields> => readJSON<Record<string, Fields>>(tab, draftsKey, {});

/** Stores a draft; undefined deletes it. */
export function saveDraft(name: string, value: Fields | undefined): void {
  const all = Object.entries(drafts()).filter(([n]) => n !== name);
  if (value) all.push([name, value]);
  writeJSON(tab, draftsKey, Object.fromEntries(all.slice(-maxDrafts)));
}

/** Appends words to a field of a form that is about to open. */
export function appendToDraft(name: string, field: string, words: string): void {
  const before = draftOf(name);
  saveDraft(name, { ...before, [field]: [before?.[field], words].filter(Boolean).join(' ') });
}

/** Draft holds a form's fields and stores every change. Create it while the component initialises. */
export class Draft<T extends Fields> {
  value: T;
  /** Whether the form opened with earlier input. */
  readonly restored: boolean;

  /** name identifies the form and its subject: opened again, it finds its draft. */
  constructor(
    private readonly name: string,
    private readonly empty: T,
  ) {
    const before = drafts()[name];
    this.restored = before !== undefined;
    this.value = $state({ ...empty, ...before });
    $effect(() => {
      const now = $state.snapshot(this.value) as T;
      saveDraft(name, JSON.stringify(now) === JSON.stringify(empty) ? undefined : now);
    });
  }

  /** The form was sent as this item. The fields are cleared, and restored if a station refuses the item. */
  sent(item: Promise<{ id: string }>): void {
    const value = $state.snapshot(this.value) as T;
    this.clear();
    void item.then(({ id }) => writeJSON(tab, sentKey, [...readJSON<Sent[]>(tab, sentKey, []), { item: id, name: this.name, value }].slice(-maxDrafts)));
  }

  clear(): void {
    Object.assign(this.value, this.empty);
    saveDraft(this.name, undefined);
  }
}

/** Restores the draft of a refused item, unless the form has newer input. */
export function restoreDraft(item: string): void {
  const sent = readJSON<Sent[]>(tab, sentKey, []);
  const of = sent.find((s) => s.item === item);
  if (!of) return;
  if (!(of.name in drafts())) saveDraft(of.name, of.value);
  writeJSON(tab, sentKey, sent.filter((s) => s !== of));
}

/** Deletes the input of the sent items that will not be restored any more. */
export function forgetSent(isOver: (item: string) => boolean): void {
  const sent = readJSON<Sent[]>(tab, sentKey, []);
  const left = sent.filter((s) => !isOver(s.item));
  if (left.length < sent.length) writeJSON(tab, sentKey, left);
}

/** The next person at this device must not find them. */
export function forgetDrafts(): void {
  tab.drop(draftsKey);
  tab.drop(sentKey);
}
