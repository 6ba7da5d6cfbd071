import { describe, expect, it } from 'vitest';
import type { Category, Responder, Shown } from '../../lib/api/api';
import type { Item } from '../../lib/outbox/item';
import type { Gazetteer } from '../../words/spot';
import { deliveryWarning } from './deliverywarning';
import { headlineOf } from './headline';
import { lacksPlace, placeAction, placesAround } from './whereabouts';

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
const title = (i: Shown | undefined, it: Item | undefined, cut = false): string[] => {
  const h = headlineOf(i, it, fire, cut, now);
  return [h.title, h.more];
};

describe('the headline of a receipt', () => {
  it('claims nothing before a station has accepted the report, and soon warns that it is not sent', () => {
    expect(title(undefined, item({ state: 'saved' }))[0]).toBe('正在发送您的上报');
    expect(title(undefined, item({ state: 'saved', tries: 2 }), true)[0]).toBe('还没有发送');
    expect(title(undefined, item({ state: 'saved', made: now - 6000 }))[0]).toBe('还没有发送');
  });

  it('says first whether the police have it', () => {
    const untaken = { grade: 1, uptake: 'waiting', raised_at: new Date(now - 40_000).toISOString() } as const;
    expect(title(open(untaken), item({}))).toEqual(['已发出，派出所还没人接', '已等 40 秒，还在接着叫']);
    expect(title(open({ ...untaken, coming: 3, responders: [due(1), due(2), due(3)] }), item({}))[0]).toBe('已发出，派出所还没人接');
    expect(title(open({ ...untaken, grade: 3 }), item({}))).toEqual(['已发出', '正在通知附近的人']);
    expect(title(open({ ...untaken, uptake: 'taken' }), item({}))).toEqual(['派出所接手了', '还没有民警出发']);
    const cut = (i: Shown): string => headlineOf(i, undefined, fire, false, now, { policeCut: true }).title;
    expect([cut(open(untaken)), cut(open({ ...untaken, uptake: 'taken' }))]).toEqual(['连不上派出所', '派出所接手了']);
  });

  it('names the first officer, who is not on the way before he has set off', () => {
    const officer = (p: Responder): string => {
      const h = headlineOf(open({ coming: 1, responders: [{ ...p, role: 'officer', name: '王强' }] }), undefined, fire, false, now);
      return `${h.officer} ${h.more}${h.coming}`;
    };
    expect([{ step: 'accepted' } as const, due(4), { step: 'on_scene' } as const].map(officer)).toEqual(['民警 王强 答应去，还没出发', '民警 王强 在路上，约 4 分钟到', '民警 王强 到了']);
  });

  const villagers = (...responders: Responder[]): string => {
    const h = headlineOf(open({ coming: responders.length, responders }), undefined, fire, false, now);
    return `${h.coming}${h.nearest}`;
  };

  it('counts villagers by how far they are, and says when the nearest arrives', () => {
    const accepted: Responder = { ...due(0), step: 'accepted' };
    expect(villagers()).toBe('还没有人答应去');
    expect(villagers(due(6), due(2.5))).toBe('2 位村民在路上，约 3 分钟到');
    expect(villagers(accepted, accepted)).toBe('2 位村民答应去，还没出发');
    expect(villagers(accepted, due(4))).toBe('1 位村民在路上，1 位答应去');
    expect(villagers(due(-5), due(4))).toBe('2 位村民在路上，约 4 分钟到');
    expect(villagers(due(6), { step: 'on_scene' })).toBe('1 位村民到了，1 位在路上');
  });

  it('counts who searches, and calls neither them late nor the leader idle', () => {
    const leader: Responder = { step: 'accepted', leads: true };
    expect(villagers({ step: 'on_scene', searches: true }, { step: 'en_route', searches: true }, { step: 'on_scene' }, leader)).toBe('2 位村民在找，1 位到了，1 位带队');
    expect(villagers(leader)).toBe('1 位村民带队');
  });
});

it('names the nearest place in each direction, but not the village itself', () => {
  const at = (east: number, north: number): object => ({ lon: 116.5 + east / 86_000, lat: 39.32 + north / 111_000 });
  const grids = [{ name: '辛屯村', place: at(100, 0) }, { name: '柴庄子', place: at(300, 900) }, { name: '远村', place: at(0, 2000) }];
  const landmarks = [{ name: '大堤', kind: 'road', place: at(-700, 100) }, { name: '水塘', kind: 'pond', place: at(0, -500) }];
  expect(placesAround({ grids: { grids, landmarks } } as unknown as Gazetteer, at(0, 0))).toEqual({ n: '柴庄子', w: '大堤' });
});

it('tells the end of an alarm to the reporter of a merged report as well', () => {
  const merged = (status: string): Shown => open({ mine: { merged_into: 'other' }, goes_on: { status } } as Partial<Shown>);
  expect(title(merged('resolved'), undefined)[0]).toBe('报警已结束');
  expect(title(merged('reported'), undefined)[0]).toContain('合并');
});

it('says that somebody has taken an everyday matter', () => {
  const more = (coming: number): string => headlineOf(open({ coming }), undefined, { ...fire, alarm: false }, false, now).more;
  expect([more(0), more(1)]).toEqual(['已转乡镇工作人员办理', '已有人接手，正在办理']);
});

it('asks for the place in the first public question that takes words, if the rules have none for it', () => {
  const old = { ...fire, asks: [{ id: 'inside', public: true, choices: [{}] }, { id: 'burning', public: true }] } as unknown as Category;
  const lacks = (words: string, answers: Record<string, string>): boolean => lacksPlace(open({ place: { words } }), old, '辛屯村站', answers);
  const answers = { burning: '位置：村北；柴垛' };
  expect(placeAction(old, '村北', { burning: '柴垛' })).toEqual({ kind: 'described', answers });
  expect(placeAction({ ...old, sealed: true }, '村北', {})).toEqual({ kind: 'note', words: '位置：村北' });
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
