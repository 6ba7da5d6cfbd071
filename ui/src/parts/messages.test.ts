import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { tick } from 'svelte';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Action, Shown } from '../lib/api/api';
import { Pages } from '../lib/api/pages.svelte';
import type { Desk } from '../lib/desk/desk.svelte';
import { photoPlaceholder } from '../lib/outbox/item';
import { markSeen, threadOf, unseen } from '../lib/talk/thread.svelte';
import Messages from './Messages.svelte';

vi.stubGlobal('ResizeObserver', class { observe = vi.fn(); unobserve = vi.fn(); });
afterEach(cleanup);
beforeEach(() => sessionStorage.clear());

const incident = (more: Partial<Shown> = {}): Shown => ({ id: 'x', category: 'leak', ...more }) as Shown;

function composer(knows = true, more: Partial<Shown> = {}, items: object[] = []): { sent: ReturnType<typeof vi.fn>; change: (to: Partial<Shown>) => Promise<void> } {
  const sent = vi.fn(() => Promise.resolve({ id: 'item', state: 'taken' }));
  const county = { knows: () => knows, category: () => undefined, person: () => undefined, nameOf: () => '', pages: new Pages() };
  const desk = { do: sent, county, session: { person: { id: 'li' } }, outbox: { items }, feed: { lastMessageAt: 0 } } as unknown as Desk;
  const { rerender } = render(Messages, { desk, incident: incident({ timeline: [], may: ['note'], ...more }) });
  return { sent, change: (to) => rerender({ desk, incident: incident({ timeline: [], ...to }) }) };
}
const line = (): HTMLInputElement => screen.getByRole('textbox');

it('sends words and photo as one note, and is empty afterwards', async () => {
  URL.createObjectURL = () => 'blob:x';
  URL.revokeObjectURL = () => undefined;
  const { sent } = composer();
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
  const { sent } = composer();
  await fireEvent.submit(screen.getByRole('form'));
  expect(sent).not.toHaveBeenCalled();
  await fireEvent.input(line(), { target: { value: '等电工' } });
  await tick();
  cleanup();
  composer();
  expect(line().value).toBe('等电工');
});

const search = { alarm: { open: true }, may: ['note', 'announced'] } as Partial<Shown>;
const address = (label: string): Promise<boolean> => fireEvent.change(screen.getByRole('combobox'), { target: { value: screen.getByRole<HTMLOptionElement>('option', { name: label }).value } });

it('keeps words and photo with their audience', async () => {
  const { sent } = composer(true, search);
  expect(line().placeholder).toBe('志愿者看不到');
  await fireEvent.change(screen.getByLabelText('拍照 / 选照片', { selector: 'input' }), { target: { files: [new File(['a door'], 'door.jpg')] } });
  await screen.findByRole('img');
  await fireEvent.input(line(), { target: { value: '家住东街 12 号' } });
  await address('对大家');
  expect([line().value, line().placeholder, screen.queryByRole('img')]).toEqual(['', '志愿者也看得到', null]);
  await fireEvent.input(line(), { target: { value: '往南找' } });
  await fireEvent.submit(screen.getByRole('form'));
  expect(sent.mock.calls).toEqual([['x', { kind: 'announced', words: '往南找' }, undefined, undefined]]);
  await address('只对民警');
  expect(line().value).toBe('家住东街 12 号');
  expect(screen.queryByRole('img')).not.toBeNull();
});

it('keeps its audience when the writer becomes the leader, and gives no words of a closed audience to another', async () => {
  const { change } = composer(true, search);
  await change({ ...search, team: { saw: '', leader: { person: 'li' } } } as Partial<Shown>);
  expect(line().placeholder).toBe('志愿者看不到');
  await fireEvent.input(line(), { target: { value: '家住东街 12 号' } });
  await change({ ...search, may: ['announced'] });
  expect([line().value, line().placeholder]).toEqual(['', '志愿者也看得到']);
  expect(screen.getByRole('alert').textContent).toContain('家住东街 12 号');
});

it('lists a sighting once, among notes and orders in order of time', () => {
  const at = (minute: number): string => `2027-01-01T08:0${minute}:00Z`;
  const timeline = [{ event: 'a', kind: 'clue', at: at(1), body: { seen: true, words: '蓝三轮' } }, { event: 'c', kind: 'note', at: at(3), body: { words: '关机了' } }];
  const channel = [{ event: 'a', kind: 'clue', by: '', at: at(1), words: '蓝三轮' }, { event: 'b', kind: 'announced', by: 'wang', at: at(2), words: '别拦' }];
  composer(true, { ...search, timeline, team: { channel } } as unknown as Partial<Shown>);
  expect(screen.getAllByRole('listitem').map((e) => /蓝三轮|别拦|关机了/.exec(e.textContent)?.[0])).toEqual(['蓝三轮', '别拦', '关机了']);
});

it('lists a message once, whether its frame or the answer comes first, and takes no other message for it', () => {
  const [made, after] = [Date.now(), new Date(Date.now() + 1000).toISOString()];
  const listed = (line: object, item: object = {}): number => {
    const items = [{ id: 'item', path: '/v1/incidents/x/events', body: { kind: 'note', words: '好' }, made, state: 'saved', ...item }];
    composer(true, { timeline: [{ event: 'a', kind: 'note', by: 'li', at: after, body: { words: '好' }, ...line }] } as unknown as Partial<Shown>, items);
    const count = screen.getAllByRole('listitem').length;
    cleanup();
    return count;
  };
  expect(listed({})).toBe(1);
  expect(listed({}, { state: 'taken', event: 'a' })).toBe(1);
  expect(listed({}, { state: 'taken', event: 'b' })).toBe(2);
  expect(listed({ at: new Date(made - 1000).toISOString() })).toBe(2);
  expect(listed({ by: 'wang' })).toBe(2);
  expect(listed({ body: { words: '不好' } })).toBe(2);
  expect(listed({}, { body: { kind: 'note', words: '好', photo: photoPlaceholder } })).toBe(2);
  expect(listed({}, { state: 'refused' })).toBe(2);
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
