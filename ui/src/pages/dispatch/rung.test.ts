import { describe, expect, it } from 'vitest';
import type { Candidate, DeliveryStatus, Shown } from '../../lib/api/api';
import type { County } from '../../lib/county/county.svelte';
import { candidateWords, isProposed, isReady } from './candidates.svelte';
import { bellWords, besideWords, callCounts, callsByName, isSilent, isUnconfirmed, mayBeNamed, reachOf, silentCounts, stateWords } from './rung';

const row = (more: Partial<DeliveryStatus>): DeliveryStatus => ({ person: 'xu', wave: 1, state: 'sent', at: '', ...more });
const line = (p: DeliveryStatus): string[] => [stateWords(p), ...besideWords(p), ...bellWords(p)];

describe('a row of the delivery table', () => {
  it('lists the ways in the order of the ladder, each once, and calls none of them reached', () => {
    const p = row({ carrier: 'push', bell: { call: 'no_answer', sms: 'sent', push: 'sent' } });
    expect(line(p)).toEqual(['已发送', '推送：已发出', '短信：已发出', '电话：未接']);
  });

  it('counts as reached only with a receipt or an answer', () => {
    const rows = [row({ carrier: 'push' }), row({ carrier: 'sms', answer: 'declined' }), row({ state: 'opened' }), row({ state: 'unreachable' }), row({ state: 'unreachable', answer: 'accepted' })];
    expect(rows.map(reachOf)).toEqual(['sent', 'reached', 'reached', 'missed', 'reached']);
  });

  it('calls again the people who have not answered, but no kiosk, in waves that a station takes', () => {
    expect([row({ state: 'opened' }), row({ person: 'kiosk:a', state: 'opened' }), row({ answer: 'declined' })].map(isSilent)).toEqual([true, false, false]);
    const people = Array.from({ length: 21 }, (_, k) => `p${k}`);
    expect(callsByName({ waves: [{ number: 3, ring: 1000 }] } as Shown, people)).toEqual([
      { kind: 'wave', ring: 1000, wave: 4, to: people.slice(0, 20) },
      { kind: 'wave', ring: 1000, wave: 5, to: ['p20'] },
    ]);
  });

  it('says once why somebody was not rung', () => {
    expect(line(row({ state: 'unreachable', reason: 'quiet_hours', bell: { sms: 'quiet_hours' } }))).toEqual(['未送达', '短信：免打扰时段']);
    expect(line(row({ state: 'unreachable', reason: 'not_connected', bell: { sms: 'landline' } }))).toEqual(['未送达', '设备未连接或未值守', '短信：座机']);
  });

  it('has words for every outcome that the station documents, and survives a new one', () => {
    const known = 'sent waiting quiet_hours day_off no_number landline not_nearest budget share alike enough carrier_failed carrier_full no_answer ringing busy wrong_number hung_up heard_out key_pressed stopped'.split(' ');
    const words = [...known, 'jammed'].flatMap((call) => bellWords(row({ bell: { call } })));
    expect(new Set(words).size).toBe(known.length + 1);
    expect(words.pop()).toBe('电话：情况不明');
  });

  it('does not go on waiting to ring somebody who has answered', () => {
    expect(bellWords(row({ answer: 'accepted', bell: { sms: 'sent', call: 'waiting' } }))).toEqual(['短信：已发出']);
  });

  it('counts the calls by outcome, without those never made or ended by an answer', () => {
    const rows = ['busy', 'ringing', 'not_nearest', 'heard_out', 'ringing'].map((call) => row({ bell: { call } }));
    expect(callCounts([...rows, row({}), row({ answer: 'declined', bell: { call: 'ringing' } })])).toEqual(['正在响铃 2 人', '听完了，没按键 1 人', '占线或拒接 1 人']);
  });

  it('does not count a ringing telephone as not reached', () => {
    const rows = ['ringing', 'waiting', 'busy'].map((call) => row({ state: 'unreachable', bell: { call } }));
    expect(silentCounts([...rows, row({ bell: { call: 'heard_out' } })])).toEqual(['2 人正在呼叫', '1 人没应答', '1 人没叫通']);
  });

  it('waits for nobody who has declined to confirm the end', () => {
    expect([row({ answer: 'accepted' }), row({ answer: 'declined' }), row({ state: 'released' }), row({ state: 'unreachable' })].map(isUnconfirmed)).toEqual([true, false, false, false]);
  });

  it('names the notifier of a station that sends no steps', () => {
    expect(line(row({ carrier: 'call', answer: 'accepted' }))).toEqual(['答应去', '电话']);
  });
});

it('somebody whose telephone can be rung may be sent, and is marked', () => {
  const p: Candidate = { person: 'xu', name: '徐芳', roles: ['volunteer'], bell: true };
  expect([isReady(p), candidateWords(p, [])]).toEqual([true, '志愿者 · 可响铃']);
  expect(candidateWords({ ...p, why: 'busy' }, [])).not.toContain('可响铃');
  expect(candidateWords({ ...p, why: 'unreachable', resting: true, text: true }, [])).not.toContain('可发短信');
});

it('neither names nor proposes a volunteer once an alarm is sealed', () => {
  const county = { person: (role: string) => ({ roles: [role] }), category: () => ({ wakes: ['officer'] }) } as unknown as County;
  const [sealed, roles] = [{ sealed: true, alarm: { open: true } } as Shown, ['volunteer', 'officer']];
  expect(roles.filter((role) => mayBeNamed(county, sealed, role))).toEqual(['officer']);
  expect(roles.filter((role) => isProposed({ roles: [role] } as Candidate, sealed))).toEqual(['officer']);
});
