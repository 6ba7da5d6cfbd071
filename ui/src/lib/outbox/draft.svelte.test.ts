import { flushSync } from 'svelte';
import { beforeEach, expect, it } from 'vitest';
import { Draft, forgetDrafts, restoreDraft } from './draft.svelte';
import type { Item } from './item';

/** Runs f while a form is mounted, and unmounts it afterwards. */
function open<T>(f: (d: Draft<{ words: string }>) => T, name = 'note.1'): T {
  let out!: T;
  const close = $effect.root(() => {
    const d = new Draft(name, { words: '' });
    out = f(d);
    flushSync();
  });
  close();
  return out;
}
const typed = (name?: string): string => open((d) => d.value.words, name);
const item = (id: string): Promise<Item> => Promise.resolve({ id } as Item);

beforeEach(forgetDrafts);

it('finds a draft only in the form where it was typed', () => {
  open((d) => (d.value.words = '打到一半'));
  expect(typed()).toBe('打到一半');
  expect(typed('note.2')).toBe('');
  open((d) => d.clear());
  expect(typed()).toBe('');
});

it('restores the draft of a refused item, but never over newer input', async () => {
  for (const newer of ['', '后写的']) {
    open((d) => {
      d.value.words = '先写的';
      d.sent(item('x'));
    });
    await Promise.resolve();
    expect(typed()).toBe('');
    if (newer) open((d) => (d.value.words = newer));
    restoreDraft('x');
    expect(typed()).toBe(newer || '先写的');
    open((d) => d.clear());
  }
});
