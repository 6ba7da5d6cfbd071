import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Message, Shown } from '../api/api';
import { Attention, meantFor, sorted, understood } from './channel.svelte';
import { Sound } from '../sound/sound.svelte';

beforeEach(() => localStorage.clear());
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const awaited = '（文字尚未传到本站 · text has not arrived yet）';
const announced = (event: string, words = event, by = 'wang'): Message => ({ event, kind: 'announced', by, at: '', words });
const answer = (event: string, by: string, words: string): Message => ({ event, kind: 'reported_back', by, at: '', words });
const alarm = (channel: Message[], leader = 'wang', step = 'accepted'): Shown => ({ team: { channel, ...(leader ? { leader: { person: leader } } : {}) }, mine: { step } }) as Shown;

it('sounds once for a message, also after a reload, in a second tab, and when a station that is behind catches up', () => {
  const [a, b] = [announced('a'), announced('b')];
  const [page, tab] = [new Attention('lin'), new Attention('lin')];
  expect([[a], [a], [a, b], [a], [a, b]].map((channel) => page.toneFor(channel))).toEqual(['announced', undefined, 'announced', undefined, undefined]);
  expect(tab.toneFor([a, b])).toBeUndefined();
  expect(new Attention('lin').toneFor([a, b])).toBeUndefined();
  expect(new Attention('xu').toneFor([a, b])).toBe('announced');
});

it('does not sound again when the text arrives, or if nothing can be stored', () => {
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new Error('full');
  });
  const page = new Attention('lin');
  expect([awaited, 'to the river'].map((words) => page.toneFor([announced('a', words)]))).toEqual(['announced', undefined]);
});

it('chimes once for missed messages that arrive in several frames', () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  const sound = new Sound();
  for (const ms of [0, 300, 300]) {
    vi.advanceTimersByTime(ms);
    sound.chime('announced');
  }
  expect(sound.played).toBe(1);
  vi.advanceTimersByTime(2_000);
  sound.chime('announced');
  expect(sound.played).toBe(2);
});

it('keeps a message unread over a reload until it was on the screen', () => {
  const channel = [announced('a'), announced('b')];
  new Attention('lin').markRead(channel.slice(0, 1));
  expect(new Attention('lin').unread(channel)).toEqual(channel.slice(1));
});

it('calls the leader for answers that say something, and those who take part for announcements of others', () => {
  const channel = [announced('a'), answer('b', 'lin', understood), answer('c', 'xu', awaited), answer('d', 'xu', 'a shoe')];
  const events = (i: Shown, me: string, atDesk = false): string[] => meantFor(i, me, atDesk).map((m) => m.event);
  expect(events(alarm(channel), 'wang')).toEqual(['d']);
  expect(events(alarm(channel), 'sun')).toEqual(['a']);
  expect(events(alarm(channel, 'wang', 'released'), 'sun')).toEqual([]);
  expect(events(alarm(channel, 'wang', ''), 'li', true)).toEqual([]);
  expect(events(alarm(channel, '', ''), 'li', true)).toEqual(['d', 'a']);
  expect(events(alarm(channel, ''), 'wang')).toEqual(['d']);
  expect(new Attention('wang').toneFor(meantFor(alarm(channel), 'wang', false))).toBe('answered');
});

it('puts a sighting before all else for the leader and for police who take part', () => {
  const channel: Message[] = [{ event: 's', kind: 'clue', by: '', at: '' }, announced('a', 'a', 'li')];
  const last = (i: Shown, me: string): string | undefined => meantFor(i, me, false).pop()?.event;
  expect([last(alarm(channel), 'wang'), last(alarm(channel), 'sun'), last(alarm(channel, 'wang', ''), 'sun')]).toEqual(['s', 's', undefined]);
  expect(new Attention('wang').toneFor(channel)).toBe('sighted');
});

it('counts each person who confirmed the latest announcement once, apart from the answers', () => {
  const many = Array.from({ length: 200 }, (_, k) => answer(`u${k}`, `p${k % 150}`, understood));
  const { confirmed, answers } = sorted([announced('a'), answer('old', 'lin', understood), announced('b'), answer('d', 'xu', 'a shoe'), ...many]);
  expect([confirmed.length, answers.map((m) => m.words)]).toEqual([150, ['a shoe']]);
});
