import { describe, expect, it } from 'vitest';
import type { Category, Responder, Shown } from '../../lib/api/api';
import type { Item } from '../../lib/outbox/outbox.svelte';
import { deliveryWarning } from './deliverywarning';
import { headlineOf } from './headline';
import { lacksPlace, placeAnswers } from './whereabouts';

const now = Date.now();
const fire = { id: 'fire', alarm: true, wakes: ['kiosk'] } as unknown as Category;
const item = (over: Partial<Item>): Item => ({
  id: 'c1',
  person: 'kiosk:xz',
  path: '/v1/alerts',
  body: { category: 'fire', place: {} },
  made: now,
  state: 'taken',
  durable: true,
  tries: 1,
  ...over,
});
const open = (over: Partial<Shown>): Shown => ({ alarm: { open: true }, coming: 0, on_scene: 0, status: 'reported', ...over }) as unknown as Shown;
const due = (minutes: number): Responder => ({ step: 'en_route', due: new Date(now + minutes * 60_000).toISOString() });
const title = (i: Shown | undefined, it: Item | undefined, reached = 0, cut = false): string[] => {
  const h = headlineOf(i, it, fire, reached, cut, now);
  return [h.title, h.more];
};

describe('the headline of a receipt', () => {
  it('claims nothing before a station has accepted the report, and soon warns that it is not sent', () => {
    expect(title(undefined, item({ state: 'saved' }))[0]).toBe('正在发送您的上报');
    expect(title(undefined, item({ state: 'saved', tries: 2 }), 0, true)[0]).toBe('还没有发送');
    expect(title(undefined, item({ state: 'saved', made: now - 6000 }))[0]).toBe('还没有发送');
  });

  it('says who is coming and when the nearest arrives, or else how many devices ring', () => {
    expect(title(open({}), item({}), 0)).toEqual(['已收到您的上报', '正在通知附近的人']);
    expect(title(open({}), item({}), 4)[1]).toContain('已通知 4 处');
    const coming = open({ coming: 2, responders: [due(6), due(2.5)] });
    expect(title(coming, item({}), 4)).toEqual(['2 人在路上', '最近的约 3 分钟到']);
    // Who has only accepted is not on the way.
    const accepted: Responder = { ...due(0), step: 'accepted' };
    expect(title(open({ coming: 2, responders: [accepted, accepted] }), item({}))).toEqual(['2 人答应去', '答应去，还没出发']);
    expect(title(open({ coming: 2, responders: [accepted, due(4)] }), item({}))).toEqual(['1 人在路上', '最近的约 4 分钟到 · 1 人答应去']);
    expect(title(open({ coming: 2, responders: [due(-5), due(4)] }), item({}))[1]).toBe('最近的约 4 分钟到');
    // People on the scene do not count as on the way.
    const there = open({ coming: 2, on_scene: 1, responders: [due(6), { step: 'on_scene' }] });
    expect(title(there, undefined)).toEqual(['1 人已到场', '1 人在路上']);
  });
});

it('counts who searches, and calls neither them late nor the leader idle', () => {
  const responders: Responder[] = [{ step: 'on_scene', searches: true }, { step: 'en_route', searches: true }, { step: 'on_scene' }, { step: 'accepted', leads: true }];
  expect(title(open({ coming: 4, on_scene: 2, responders }), undefined)).toEqual(['2 人正在找', '1 人已到场 · 1 人带队']);
  expect(title(open({ coming: 1, responders: responders.slice(3) }), undefined)).toEqual(['1 人带队', '']);
});

it('tells the end of an alarm to the reporter of a merged report as well', () => {
  const merged = (status: string): Shown => open({ mine: { merged_into: 'other' }, goes_on: { status } } as Partial<Shown>);
  expect(title(merged('resolved'), undefined)[0]).toBe('报警已解除');
  expect(title(merged('reported'), undefined)[0]).toContain('合并');
});

it('says that somebody has taken an everyday matter', () => {
  const more = (coming: number): string => headlineOf(open({ coming }), undefined, { ...fire, alarm: false }, 0, false, now).more;
  expect([more(0), more(1)]).toEqual(['已转工作人员办理', '已有人接手，正在办理']);
});

it('asks for the place in the first public question that takes words, if the rules have none for it', () => {
  const old = { ...fire, asks: [{ id: 'inside', public: true, choices: [{}] }, { id: 'burning', public: true }] } as unknown as Category;
  const lacks = (words: string, answers: Record<string, string>): boolean => lacksPlace(open({ place: { words } }), old, '辛屯村站', answers);
  const answers = placeAnswers(old, '村北', { burning: '柴垛' });
  expect(answers).toEqual({ burning: '位置：村北；柴垛' });
  expect([lacks('辛屯村站', { burning: '柴垛' }), lacks('辛屯村站', answers), lacks('村东头', {})]).toEqual([true, false, false]);
});

describe('the delivery warning', () => {
  const kept = (over: Partial<NonNullable<Item['kept']>>, made = now - 6000): string =>
    deliveryWarning(item({ made, kept: { here: false, near: 0, recorded: false, ...over } }), now);

  it('is shown only while a report is not stored safely', () => {
    expect(kept({ here: true, near: 2 })).toBe('');
    expect(kept({ recorded: true })).toBe('');
    expect(kept({ here: true }, now)).toBe(''); // still within the usual time
    expect(kept({ here: true })).toContain('只存在本站');
    expect(kept({ here: true, near: 2, texts_here_only: true })).toContain('您写的内容');
    expect(kept({ near: 2, texts_here_only: true })).toContain('本站未能保存'); // its words are on no disk
    expect(kept({})).toContain('本站未能保存');
    expect(deliveryWarning(item({ state: 'writing', durable: false }), now)).toContain('请勿关闭页面');
  });

  it('does not say that words are on their way to the post that took them, nor for a matter that is over', () => {
    const alone = item({ made: now - 6000, kept: { here: true, near: 0, recorded: true, texts_here_only: true } });
    expect(deliveryWarning(alone, now)).toContain('正在传给派出所');
    expect(deliveryWarning(alone, now, { atPost: true })).toBe('');
    expect(deliveryWarning(alone, now, { over: true })).toBe('');
    const unwritten = item({ made: now - 6000, kept: { here: false, near: 0, recorded: true, texts_here_only: true } });
    expect(deliveryWarning(unwritten, now, { atPost: true })).toContain('本站未能保存');
  });
});
