import { flushSync } from 'svelte';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { DutyVillage, WarningView } from '../../lib/api/api';
import { Problem, Unreachable } from '../../lib/api/client';
import type { Desk } from '../../lib/desk/desk.svelte';
import { warningsEvery } from '../../lib/desk/warnings.svelte';
import { clock } from '../../lib/time/clock.svelte';
import { countsIn } from './counts';
import { resendEvery, Warned } from './warned.svelte';

const hour = 3_600_000;
const village: DutyVillage = { id: 'dongdi', name: '东堤村' };

function flood(more: Partial<WarningView> = {}): WarningView {
  const [at, until] = [new Date().toISOString(), (Date.now() + hour) / 1000];
  const terms = { hazard: 'flood', level: 'red', issuer: '县防指', advice: '全村转移', until, move: true } as const;
  return { id: 'w', version: 1, asked: 1, terms, state: 'open', issued_at: at, changed_at: at, mine: { villages: [village] }, ...more };
}

/** What the station has, what it was sent, and how it fails. */
let station: { has: WarningView; reads: number; posts: object[]; fails?: Error | undefined };
let unmount: () => void;

async function pass(ms = 0): Promise<void> {
  flushSync();
  await vi.advanceTimersByTimeAsync(ms);
  flushSync();
}

/** Opens the page, or reloads it. */
async function openPage(link: 'up' | 'down' = 'up') {
  const client = {
    async get() {
      station.reads++;
      if (desk.feed.state !== 'up') throw new Unreachable();
      return { warnings: [station.has] };
    },
    async post(_: string, body: { answer?: 'got_it' }) {
      if (desk.feed.state !== 'up') throw new Unreachable();
      if (station.fails) throw station.fails;
      station.posts.push(body);
      if (body.answer) station.has = { ...station.has, mine: { ...station.has.mine, answer: body.answer } };
      return station.has;
    },
  };
  const desk = $state({ client, feed: { state: link }, session: { person: { id: 'cadre' } }, warningFrames: 0, warningTones: [] as [string, string][] });
  let warned!: Warned;
  unmount();
  unmount = $effect.root(() => void (warned = new Warned(desk as unknown as Desk)));
  await pass();
  return { desk, warned, tones: () => desk.warningTones.map(([, tone]) => tone) };
}

beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
  clock.set(new Date().toISOString());
  station = { has: flood(), reads: 0, posts: [] };
  unmount = () => undefined;
});

afterEach(() => {
  unmount();
  vi.useRealTimers();
});

it('rings until it is answered, and again only when the warning asks anew', async () => {
  const { desk, warned, tones } = await openPage();
  expect(tones()).toEqual(['first']);
  warned.answer(station.has, 'got_it');
  await pass();
  station.has = { ...station.has, version: 2 };
  await pass(warningsEvery);
  expect(tones()).toEqual([]);

  station.has = flood({ version: 3, asked: 3 });
  desk.warningFrames++;
  await pass();
  expect(tones()).toEqual(['first']);
});

it('keeps an answer and numbers through a reload without a station, and sends each once', async () => {
  const first = await openPage();
  first.desk.feed.state = 'down';
  first.warned.answer(station.has, 'got_it');
  first.warned.type(station.has, village.id, 'to_move', '412');
  first.warned.report(station.has);
  await pass();

  const { desk, warned } = await openPage('down');
  expect([warned.list.length, warned.asking, warned.progress(station.has, village)]).toEqual([1, undefined, 'unsent']);
  station.fails = new Problem(503, {});
  desk.feed.state = 'up';
  await pass();
  station.fails = undefined;
  await pass(3 * resendEvery);
  expect(station.posts).toEqual([{ version: 1, answer: 'got_it' }, { waited: 3, village: 'dongdi', to_move: 412, moved: 0, need_help: 0 }]);
});

it('does not take an unsent answer for one to a warning that has asked anew', async () => {
  const { desk, warned } = await openPage();
  station.fails = new Unreachable();
  warned.answer(station.has, 'got_it');
  station.has = flood({ version: 2, asked: 2 });
  desk.warningFrames++;
  await pass();
  expect(warned.asking?.asked).toBe(2);
});

it('sends a waiting answer for the words that were on the screen, and asks again for new ones', async () => {
  const { desk, warned, tones } = await openPage();
  station.fails = new Unreachable();
  warned.answer(station.has, 'got_it');
  station.has = flood({ version: 2, terms: { ...station.has.terms, advice: '改去村小学' } });
  desk.warningFrames++;
  await pass();
  expect(warned.asking?.version).toBe(2);
  [station.fails, station.has.mine] = [undefined, { villages: [village], lacks_words: true }];
  await pass(resendEvery);
  expect([station.posts, warned.asking?.version, tones()]).toEqual([[{ version: 1, answer: 'got_it' }], 2, ['first']]);
});

it('only chimes for new words that are no order to move, and is silent while a restore holds the warning', async () => {
  station.has = flood({ terms: { ...station.has.terms, move: false }, mine: { answer: 'got_it', lacks_words: true } });
  const changed = await openPage();
  expect([changed.warned.asking?.id, changed.tones()]).toEqual(['w', ['announced']]);
  station.has = flood({ held: true });
  const held = await openPage();
  expect([held.warned.asking, held.tones()]).toEqual([undefined, []]);
});

it('keeps what was typed when a colleague reports, and when the station refuses it', async () => {
  const { warned } = await openPage();
  warned.type(station.has, village.id, 'moved', '96');
  const counted = { ...village, numbers: { to_move: 400, moved: 50, need_help: 6, at: '' } };
  station.has = flood({ mine: { villages: [counted] } });
  station.fails = new Problem(409, { detail: 'over' });
  warned.report(station.has);
  await pass(warningsEvery);
  expect(warned.fields(station.has, counted)).toEqual({ to_move: '400', moved: '96', need_help: '6' });
  expect([warned.progress(station.has, counted), Boolean(warned.trouble['w'])]).toEqual(['typed', true]);
});

it('costs somebody who only reads no traffic, and expires without a station', async () => {
  delete station.has.mine;
  const { warned, tones } = await openPage();
  await pass(10 * warningsEvery);
  expect([station.reads, tones()]).toEqual([1, []]);
  clock.set(new Date(Date.now() + hour).toISOString());
  expect(warned.list.map((w) => w.state)).toEqual(['expired']);
  clock.set(new Date(Date.now() + 3 * hour).toISOString());
  expect(warned.list).toEqual([]);
});

it('reads the three numbers as people type them', () => {
  expect(countsIn({ to_move: '４１２ ', need_help: '6' })).toEqual({ to_move: 412, moved: 0, need_help: 6 });
  expect([{ moved: '3' }, { to_move: '4.5' }, { to_move: '4', need_help: '5' }].map(countsIn)).toEqual(['empty', 'digits', 'more']);
});
