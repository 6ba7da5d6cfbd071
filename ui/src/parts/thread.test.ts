import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { tick } from 'svelte';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Action, Shown } from '../lib/api/api';
import type { Desk } from '../lib/desk/desk.svelte';
import { photoPlaceholder } from '../lib/outbox/outbox.svelte';
import { markSeen, threadOf, unseen } from '../lib/talk/thread.svelte';
import Say from './Say.svelte';

afterEach(cleanup);
beforeEach(() => sessionStorage.clear());

const incident = (more: Partial<Shown> = {}): Shown => ({ id: 'x', category: 'leak', ...more }) as Shown;

function composer(knows = true): ReturnType<typeof vi.fn> {
  const sent = vi.fn(() => Promise.resolve({ id: 'item', state: 'taken' }));
  render(Say, { desk: { do: sent, county: { knows: () => knows } } as unknown as Desk, incident: incident() });
  return sent;
}
const line = (): HTMLInputElement => screen.getByRole('textbox');

it('sends words and photo as one note, and is empty afterwards', async () => {
  URL.createObjectURL = () => 'blob:x';
  URL.revokeObjectURL = () => undefined;
  const sent = composer();
  expect(screen.queryByRole('button', { name: '发送' })).toBeNull();
  const photo = new File(['a lamp'], 'lamp.jpg', { type: 'image/jpeg' });
  await fireEvent.change(screen.getByLabelText('拍照 / 选照片', { selector: 'input' }), { target: { files: [photo] } });
  await screen.findByRole('img', { name: '要发送的照片' });
  await fireEvent.input(line(), { target: { value: ' 桥头那盏 ' } });
  await fireEvent.submit(screen.getByRole('form'));
  expect(sent).toHaveBeenCalledWith('x', { kind: 'note', words: '桥头那盏', photo: photoPlaceholder } satisfies Action, expect.toSatisfy((file) => file === photo), undefined);
  expect(line().value).toBe('');
  expect(screen.queryByRole('img')).toBeNull();
});

it('sends nothing that is empty, and keeps what was typed when it is opened again', async () => {
  const sent = composer();
  await fireEvent.submit(screen.getByRole('form'));
  expect(sent).not.toHaveBeenCalled();
  await fireEvent.input(line(), { target: { value: '等电工' } });
  await tick();
  cleanup();
  composer();
  expect(line().value).toBe('等电工');
});

it('does not offer to record while a station of the county knows no voice messages', () => {
  composer(false);
  expect(screen.queryByRole('button', { name: '说一段话' })).toBeNull();
});

it('shows what was said and accepted, oneself apart, and counts what others said since it was opened', () => {
  const county = { person: (id?: string) => (id === 'zhou' ? { roles: ['grid_worker'] } : undefined), nameOf: (id?: string) => `${id}'s name` };
  const said = (event: string, by: string, more = {}) => ({ event, by, kind: 'note', at: '', told_at: '', station: 's', verdict: 'accepted', body: { words: event }, ...more });
  const i = incident({ timeline: [said('a', 'zhou'), said('b', 'li'), said('c', 'zhou', { verdict: 'forbidden' }), said('d', 'zhou', { kind: 'accepted' })] as never });
  const of = county as unknown as Parameters<typeof threadOf>[2];
  const thread = threadOf(i, 'li', of);
  expect(thread.map((w) => [w.event, w.own, w.role])).toEqual([['a', false, 'grid_worker'], ['b', true, undefined]]);
  expect(unseen(i, 'li', of)).toBe(1);
  markSeen(i, 'li', thread);
  expect(unseen(i, 'li', of)).toBe(0);
  expect(unseen(i, 'wang', of)).toBe(2); // another person at the same device
  expect(unseen({ ...i, timeline: [...(i.timeline ?? []), said('e', 'zhou')] } as Shown, 'li', of)).toBe(1);
});

it('shows somebody with the whole history what was said in merged reports, in order of time', () => {
  const of = { person: () => undefined, nameOf: () => '' } as unknown as Parameters<typeof threadOf>[2];
  const said = (event: string, at: string, more = {}) => ({ event, kind: 'note', at, body: { words: event }, ...more });
  const i = incident({ timeline: [said('a', '10'), said('c', '30'), said('d', '00', { provisional: true })] as never, thread: [said('b', '20', { merged: 'y' })] as never });
  expect(threadOf(i, 'li', of).map((w) => w.event + (w.merged ?? ''))).toEqual(['a', 'by', 'c', 'd']);
});

it('names an author as the list of those who come does, and says a role once', () => {
  const of = { person: (id?: string) => (id === 'li' ? { name: '', roles: ['dispatcher'] } : undefined), nameOf: (_: string, given?: string) => given ?? 'unknown' };
  const timeline = ['zhao', 'li', 'other'].map((by) => ({ event: by, by, kind: 'note', at: '', body: {} }));
  const i = incident({ timeline: timeline as never, responders: [{ person: 'zhao', name: '赵大海', role: 'volunteer', step: 'accepted' }] });
  const authors = threadOf(i, 'wang', of as unknown as Parameters<typeof threadOf>[2]).map((w) => [w.role, w.name]);
  expect(authors).toEqual([['volunteer', '赵大海'], ['dispatcher', undefined], [undefined, 'unknown']]);
});
