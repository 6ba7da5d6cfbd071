import { beforeEach, expect, it } from 'vitest';
import { Alarms } from './alarms.svelte';
import type { ServerFrame, Shown } from '../api/api';

const facts = { category: 'fire', grade: 1, card: { what: 'a fire' }, place: { grid: 'hancun' }, drill: false, provisional: false } as const;
const wave: ServerFrame = { type: 'alarm', incident: 'i1', wave: 1, ...facts };
const state = (more: Partial<Shown>): ServerFrame => ({
  type: 'incident',
  cell: 'c',
  incident: { id: 'i1', status: 'dispatched', alarm: { open: true }, waves: [], ...facts, ...more } as Shown,
});
const sent = (order: string, more: Partial<Shown> = {}): ServerFrame => state({ mine: { assigned: true, order }, ...more });

/** The phone's page, or the same after a reload. */
function phone(...frames: ServerFrame[]): Alarms {
  window.dispatchEvent(new Event('pagehide'));
  const a = new Alarms('test', () => 'li', () => undefined, () => undefined, true);
  for (const f of frames) a.apply(f);
  return a;
}
const orders = (a: Alarms): (string | undefined)[] => a.ringing.map((r) => r.order);

beforeEach(() => {
  window.dispatchEvent(new Event('pagehide'));
  window.localStorage.clear();
});

it('rings an order until it is answered, also if the answer has reached no station, and rings the next one', () => {
  expect(orders(phone(sent('o1'), sent('o1')))).toEqual(['o1']);
  phone().answered('i1');
  expect(orders(phone(sent('o1')))).toEqual([]);
  expect(orders(phone(state({ mine: { assigned: true, step: 'declined', order: 'o2' } })))).toEqual(['o2']);
});

it('names an order without an alarm in hello, so that its end arrives after a reload', () => {
  phone(sent('o1', { alarm: { open: false } }));
  expect(phone().heard()).toEqual([{ incident: 'i1', wave: 0 }]);
  expect(orders(phone({ type: 'stood_down', incident: 'i1', provisional: false }))).toEqual([]);
});

it('takes a scheduled round for no order', () => {
  expect(orders(phone(state({ mine: { assigned: true, order: 'o1', routine: true } })))).toEqual([]);
  expect(orders(phone(state({ assigned: [{ person: 'li', by: '', at: '', order: 'o1' }] })))).toEqual([]);
});

it('rings an order from before a restore only when the desk lets it go on', () => {
  expect(orders(phone(sent('o1', { held: { orders: ['o1'] } })))).toEqual([]);
  expect(orders(phone(sent('o1')))).toEqual(['o1']);
});

it('stops an order that is taken back, and says so', () => {
  const a = phone(sent('o1'), state({}));
  expect([orders(a), a.ended.map((e) => e.kind)]).toEqual([[], ['gone']]);
});

it('rings an order given after the alarm has ended', () => {
  const after = state({ alarm: { open: false, ended_at: '2026-03-01T08:00:00.000Z' }, mine: { assigned: true, order: 'o1', after_alarm: true } });
  const a = phone(wave, { type: 'stood_down', incident: 'i1', kind: 'stood_down', provisional: false }, after, after);
  expect([orders(a), a.ended]).toEqual([['o1'], []]);
});

it('turns an alarm that was put aside into the order, and keeps the order when a wave follows', () => {
  const a = phone(wave);
  for (const r of a.ringing) a.putAside(r);
  a.apply(sent('o1'));
  expect(a.ringing).toMatchObject([{ order: 'o1', aside: false }]);
  a.apply({ ...wave, wave: 2, continues: true });
  expect(orders(a)).toEqual(['o1']);
});

it('follows a correction, and sorts again', () => {
  const a = phone({ ...wave, incident: 'i0', grade: 2 }, { ...wave, category: 'help', grade: 3 }, state({ place: { grid: 'nanshi' } }));
  expect(a.ringing[0]?.frame).toMatchObject({ incident: 'i1', category: 'fire', place: { grid: 'nanshi' } });
});

it('says once that the police have taken over, and keeps nothing of the incident', () => {
  const police: ServerFrame = { type: 'stood_down', incident: 'i1', police: true, provisional: false };
  expect(phone(wave, police, { type: 'withdrawn', incident: 'i1' }).ended.map((e) => e.kind)).toEqual(['police']);
  expect(phone(police).ended).toEqual([]);
  expect(window.localStorage.getItem('test')).not.toMatch(/fire|hancun/);
});
