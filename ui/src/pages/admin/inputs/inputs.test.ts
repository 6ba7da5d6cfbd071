import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { InputList, InputView } from '../../../lib/api/api';
import { type Client, Problem, Unreachable } from '../../../lib/api/client';
import { clock } from '../../../lib/time/clock.svelte';
import { County } from '../../../lib/county/county.svelte';
import { fieldsOf, minutesOf, partsOf, rebased, settingsOf, silenceOf } from './inputform';
import { Inputs, refusalOf } from './inputs.svelte';
import { doubtOf, heardWords, modeWords, rankOf, testStep, troublesOf } from './inputstatus';

const now = Date.parse('2026-03-01T12:00:00+08:00');
const inSeconds = (s: number): string => new Date(now + s * 1000).toISOString();
const input = (more: Partial<InputView> = {}): InputView => ({ id: 'gate', version: 1, name: '门卫室按钮', station: 'a', category: 'fire', mode: 'on', ...more });
const answered = (state: Partial<InputView['state']> = {}, more: Partial<InputView> = {}): InputView => input({ state: { as_of: inSeconds(0), current: true, ...state }, ...more });
const testing = { mode: 'testing', since: inSeconds(-60), until: inSeconds(540) } as const;

describe('what is said of an input', () => {
  it('tells a device that was never heard from a station that has not answered', () => {
    expect([answered({ heard: inSeconds(-7200) }), answered(), input()].map((v) => heardWords(v, now))).toEqual(['10:00:00（2 小时前）', '还没有收到过', '不明']);
    expect([answered(), answered({ as_of: inSeconds(-600) }), input()].map((v) => doubtOf(v, now))).toEqual(['', '这是站点 10 分前的答复，现在的状态不明', '还没有站点的答复，状态不明']);
  });

  it('says where a change has stopped', () => {
    expect(troublesOf(answered())).toEqual([]);
    expect(troublesOf(answered({ current: false }))).toEqual([expect.stringMatching(/^站点还没确认/)]);
    expect(troublesOf(answered({ current: false }, { waiting: true }))).toEqual([expect.stringMatching(/等待入档/)]);
  });

  it('says what to do about a device that cannot work, once', () => {
    expect(troublesOf(answered({ faults: ['broken', 'unlisted', 'no_alarm'] }))).toEqual([/更换/, /改正主题/, /核对主题/].map((words) => expect.stringMatching(words)));
    expect(troublesOf(answered({ faults: ['no_category'] }, { problem: { zh: '请重新选择类别', en: 'Choose another category' } }))).toEqual(['请重新选择类别']);
  });

  it('ends a test at its time, without another reading', () => {
    expect([now, now + 540_000].map((at) => modeWords(input(testing), at))).toEqual(['测试中，到 12:09:00', '已启用']);
  });

  it('puts alarms first, then faults, then what is off duty, then what is unknown', () => {
    const all = [answered({ alarm: true }), answered({ faults: ['silent'] }), input({ problem: { zh: '错', en: 'wrong' } }), answered({}, testing), answered({ current: false }), input(), answered()];
    expect(all.map((v) => rankOf(v, now))).toEqual([0, 1, 1, 2, 2, 3, 4]);
  });

  it.each([
    ['no answer of the station', input(testing), 'wait'],
    ['a station without the test', answered({ current: false }, testing), 'wait'],
    ['a test that is not recorded', answered({}, { ...testing, waiting: true }), 'wait'],
    ['the drill of an earlier test', answered({ heard: inSeconds(-90), raised: inSeconds(-90), was_drill: true }, testing), 'press'],
    ['a signal that joined that drill', answered({ heard: inSeconds(-5), raised: inSeconds(-90), was_drill: true }, testing), 'heard'],
    ['a real alarm', answered({ heard: inSeconds(-5), raised: inSeconds(-5) }, testing), 'heard'],
    ['a new drill', answered({ heard: inSeconds(-5), raised: inSeconds(-5), was_drill: true }, testing), 'arrived'],
  ])('follows a test: %s', (_, v, step) => expect(testStep(v).step).toBe(step));

  it('never shows its id as a name', () => expect(new County().nameOf('input:gate')).toBe('接入的设备'));
});

describe('the form', () => {
  it('keeps every silence that the command line can set', () => {
    for (const minutes of [0, 1, 20, 61, 1560, 2880, 129_599, 129_600]) expect(minutesOf(silenceOf(minutes))).toBe(minutes);
    expect(silenceOf(2880)).toEqual({ amount: '2', unit: 'days' });
  });

  it('reads wide digits, and takes no mistake for "never"', () => {
    expect(minutesOf({ amount: ' １。５ ', unit: 'days' })).toBe(2160);
    for (const amount of ['0', '-1', '两', '1e1', '90.1', '0.0001']) expect(settingsOf({ ...fieldsOf({}), silence: { amount, unit: 'days' } }), amount).toBeUndefined();
  });

  it("keeps what was typed and somebody else's other changes", () => {
    const base = fieldsOf(input());
    const latest = fieldsOf(input({ name: '东门按钮', silent_minutes: 60, category: 'security' }));
    expect(settingsOf(rebased({ ...base, name: '西门按钮', place: { words: '西门' } }, base, latest))).toEqual({
      name: '西门按钮', station: 'a', category: 'security', place: { words: '西门' }, silent_minutes: 60,
    });
  });

  it('takes a URL apart, unless only the station itself can reach it', () => {
    expect(partsOf('https://a.example/in/S')).toEqual({ protocol: 'HTTPS', host: 'a.example', port: '443', path: '/in/S' });
    expect(partsOf('http://[fd00::1]:8090/in/S')).toEqual({ protocol: 'HTTP', host: 'fd00::1', port: '8090', path: '/in/S' });
    for (const url of ['http://127.0.0.1:8080/in/S', 'http://localhost/in/S', 'http://[::1]:80/in/S', '/in/S']) expect(partsOf(url), url).toBeUndefined();
  });
});

describe('the table', () => {
  let served: InputView[];
  const list = (path: string): InputList => ({ at: new Date().toISOString(), inputs: served.filter((v) => !path.includes('?') || path.endsWith(`=${v.station}`)) });
  const client = { search: vi.fn(), change: vi.fn() };
  let inputs: Inputs;

  /** Lets time pass, and returns the queries of the requests. */
  async function pass(seconds: number): Promise<string[]> {
    client.search.mockClear();
    for (let k = 0; k < seconds; k++) {
      await vi.advanceTimersByTimeAsync(1000);
      inputs.poll();
    }
    return client.search.mock.calls.map(([path]: string[]) => path?.split('?')[1] ?? 'all');
  }

  beforeEach(async () => {
    vi.useFakeTimers({ now });
    served = [answered({}, testing), answered({}, { id: 'smoke', station: 'b' })];
    client.search.mockReset().mockImplementation(async (path: string) => list(path));
    client.change.mockReset();
    inputs = new Inputs(client as unknown as Client);
    await inputs.load();
  });
  afterEach(() => vi.useRealTimers());

  it('reads once a minute, and not at all when nobody is at the page', async () => {
    expect(await pass(130)).toEqual(['all', 'all']);
    await pass(15 * 60);
    expect(await pass(600)).toEqual([]);
    inputs.touch();
    expect(await pass(1)).toEqual(['all']);
  });

  it('asks only the station of a running test, and keeps the others in the list', async () => {
    inputs.chosenID = 'gate';
    expect(await pass(90)).toEqual(Array(30).fill('station=a'));
    expect(inputs.all.map((v) => v.id).sort()).toEqual(['gate', 'smoke']);
  });

  it('finds an input that has moved to another station', async () => {
    served = [answered({}, { station: 'b' })];
    await inputs.load('a');
    expect(inputs.all).toEqual(served);
  });

  it("goes by the station's clock", async () => {
    client.search.mockResolvedValue({ at: inSeconds(3600), inputs: [] });
    await inputs.load();
    expect(clock.now).toBe(now + 3_600_000);
  });

  it('does not let a slow list undo a change', async () => {
    let answer: (l: InputList) => void = () => undefined;
    client.search.mockReturnValue(new Promise((resolve) => (answer = resolve)));
    const slow = inputs.load();
    client.change.mockResolvedValue(input({ mode: 'revoked' }));
    await inputs.change(input(), { do: 'revoke' });
    answer(list(''));
    await slow;
    expect(inputs.all.map((v) => v.id)).toEqual(['smoke']);
  });

  it('sends the version that was seen, and shows the later one after a refusal', async () => {
    served = [answered({}, { version: 2 })];
    client.change.mockRejectedValue(new Problem(409, { code: 'stale' }));
    await expect(inputs.change(input(), { do: 'pause' })).rejects.toThrow(Problem);
    expect(client.change).toHaveBeenCalledWith('/v1/inputs/gate', { do: 'pause', version: 1 });
    expect(inputs.all.find((v) => v.id === 'gate')?.version).toBe(2);
    expect(refusalOf(new Unreachable())).toMatch(/不确定/);
  });
});
