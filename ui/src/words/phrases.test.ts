import { describe, expect, it, onTestFinished } from 'vitest';
import type { Line } from '../lib/api/api';
import { whyWords } from './phrases';
import { lineDetail } from './timeline';
import { chosen } from './words.svelte';

// Codes as node and alerts return them. A dispatcher in Yongqing reads no English.
describe('reasons of refusals', () => {
  it.each([
    ['forbidden', ['roles: dispatcher, township_centre', 'stations: police_post, county_centre'], ['调度员', '派出所', '县指挥中心']],
    ['not_open', ['from: resolved'], ['已结束']],
    ['lacking', ['calls: 1 of 3 made before giving up'], ['1', '3']],
    ['lacking', ['into: 1e45fc56-3bf9-56bd-9c72-5255b1a3b7db is over: open it again first'], ['已结束']],
    ['lacking', ['archived: 1e45fc56-3bf9-56bd-9c72-5255b1a3b7db'], ['归档']],
    ['lacking', ['due: by when'], ['期限']],
    ['lacking', ["step: walk is none of the category's", 'answer: where has no choice home', "code: done is none of the category's"], ['本类已经没有了']],
  ])('%s %j is shown in Chinese', (code, missing, says) => {
    const words = whyWords({ code, detail: 'said by the station in English', missing });
    for (const s of says) expect(words).toContain(s);
    expect(words).not.toMatch(/walk|where|done|by the station|is none|made before|is over|roles|stations|archived:/);
  });

  it.each([
    ['a problem', { code: 'expired', zh: '登录已到期', detail: 'the session ended at 12:00', do: 'POST /v1/session' }, '登录已到期', 'The session has ended; sign in again'],
    ['a problem with particulars', { code: 'stale', zh: '别人刚改过这台设备', detail: 'this input was changed' }, '别人刚改过这台设备', 'this input was changed'],
    ['a problem without English words', { code: 'no_map', zh: '现在没有底图', detail: 'no base map', do: 'add one' }, '现在没有底图', 'no base map'],
    ['a verdict in a frame', { code: 'ended', detail: 'closed' }, '这件事已经结束', 'the incident or its alarm has ended'],
    ['a problem of an older station', { code: 'expired', detail: 'the session ended' }, '没有办成', 'The session has ended'],
  ])('%s is shown in both languages', async (_, problem, zh, en) => {
    expect(whyWords(problem)).toContain(zh);
    await chosen.toggle();
    onTestFinished(() => chosen.toggle());
    expect(whyWords(problem)).toContain(en);
  });
});

it('says in Chinese why a station called a wave of a search', () => {
  const detail = (reason: string): string => lineDetail({ kind: 'wave', body: { reason } } as unknown as Line, String);
  expect([detail('ahead of whoever is looked for'), detail('往东去了')]).toEqual(['提前通知要找的人可能到达的地方', '往东去了']);
});
