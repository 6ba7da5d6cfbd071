import { beforeEach, describe, expect, it } from 'vitest';
import { Alarms, toneKey, type Ringing } from './alarms.svelte';
import type { AlarmFrame, ServerFrame, Shown } from '../api/api';

const frame = (over: Partial<AlarmFrame> = {}): AlarmFrame => ({
  type: 'alarm',
  incident: 'i1',
  wave: 1,
  card: { what: 'a girl was led away' },
  category: 'abduction',
  grade: 1,
  place: { lon: 116.5, lat: 39.32 },
  drill: false,
  provisional: false,
  ...over,
});

let sounded: Ringing[] = [];
let released: [string, number][] = [];

/** Simulates a reload of the page on the same device. */
function alarms(): Alarms {
  window.dispatchEvent(new Event('pagehide'));
  return new Alarms(
    'test',
    () => 'li',
    (r) => sounded.push(r),
    (incident, wave) => released.push([incident, wave]),
  );
}

beforeEach(() => {
  window.dispatchEvent(new Event('pagehide'));
  window.localStorage.clear();
  sounded = [];
  released = [];
});

describe('alarms', () => {
  it('ring once more when "too far" lapses, also after a reload, unless the place has moved further away', () => {
    const phone = (): Alarms => {
      window.dispatchEvent(new Event('pagehide'));
      return new Alarms('test', () => 'li', (r) => sounded.push(r), () => undefined, true, () => ({ lon: 116.5, lat: 39.32 }));
    };
    const at = (lon: number, mine: object): ServerFrame => ({ type: 'incident', incident: { id: 'i1', status: 'reported', alarm: { open: true }, place: { lon, lat: 39.32 }, mine } }) as ServerFrame;
    const far = { step: 'declined', reason: 'far' };
    const a = phone();
    for (const f of [frame(), at(116.53, far), at(116.56, {}), at(116.56, far)]) a.apply(f);
    expect(a.ringing).toHaveLength(0);
    const b = phone();
    b.apply(at(116.51, {}));
    expect(b.ringing.map((r) => r.frame.place.lon)).toEqual([116.51]);
    b.answered('i1');
    b.apply(at(116.51, {}));
    expect(sounded).toHaveLength(2);
  });

  it('sound once for a wave, also if the frame is repeated or a later wave arrives', () => {
    const a = alarms();
    a.apply(frame());
    a.apply(frame());
    a.apply(frame({ wave: 2 }));
    expect(sounded).toHaveLength(1);
  });

  it('keep their tone when the run card names the person at once, and sound again for a later call', () => {
    const a = alarms();
    a.apply(frame());
    a.apply(frame({ wave: 2, named: true, continues: true }));
    expect(a.ringing.map((r) => [toneKey(r), r.frame.named])).toEqual([['i1/1', true]]);
    for (const r of a.ringing) r.at -= 45_000;
    a.apply(frame({ wave: 3, named: true, continues: true }));
    expect(a.ringing.map(toneKey)).toEqual(['i1/3']);
  });

  it('sound again when a wave continues the search', () => {
    const a = alarms();
    a.apply(frame());
    a.apply(frame({ wave: 3, continues: true }));
    a.apply(frame({ wave: 3, continues: true }));
    expect(sounded).toHaveLength(2);
    expect(a.ringing).toHaveLength(1);
  });

  it('stop showing an end that was taken back, also where the alarm does not ring again', () => {
    const a = alarms();
    a.apply({ type: 'stood_down', incident: 'i1', kind: 'cancelled', provisional: false });
    expect(a.ended).toHaveLength(1);
    a.apply({ type: 'incident', incident: { id: 'i1', status: 'reported', alarm: { open: true }, waves: [{ number: 2, continues: true }] } } as ServerFrame);
    expect(a.ended).toEqual([]);
  });

  it('remember heard and unanswered alarms over a reload', () => {
    alarms().apply(frame());
    const after = alarms();
    expect(after.heard()).toEqual([{ incident: 'i1', wave: 1 }]);
    expect(after.ringing).toHaveLength(1);
    after.apply(frame());
    expect(sounded).toHaveLength(1);
  });

  it('end by stand-down: the tone stops, the end is shown and receipted, and hello no longer lists the incident', () => {
    const a = alarms();
    a.apply(frame());
    a.apply({ type: 'stood_down', incident: 'i1', kind: 'resolved', provisional: true });
    expect(a.ringing).toHaveLength(0);
    expect(a.ended).toMatchObject([{ incident: 'i1', kind: 'resolved', provisional: true }]);
    expect(released).toEqual([['i1', 1]]);
    expect(a.heard()).toEqual([]);
  });

  it('stay silent after their end, also at a station that does not know of it, until people are called again', () => {
    const a = alarms();
    a.apply(frame());
    a.apply(frame({ support: 's1', wave: 0 }));
    a.apply({ type: 'stood_down', incident: 'i1', kind: 'resolved', provisional: false });
    const later = alarms();
    later.apply(frame());
    later.apply(frame({ wave: 2 }));
    later.apply(frame({ support: 's1', wave: 0 }));
    expect(sounded).toHaveLength(2);
    expect(later.heard()).toEqual([]);
    later.apply(frame({ wave: 3, continues: true }));
    expect(sounded).toHaveLength(3);
  });

  it('show the end once to a person assigned by name, and again after a new assignment', () => {
    const a = alarms();
    const end = { type: 'stood_down', incident: 'far', kind: 'resolved', provisional: false } as const;
    a.apply(end);
    expect(a.ended).toMatchObject([{ incident: 'far', kind: 'resolved' }]);
    expect(released).toEqual([]);
    const later = alarms();
    later.apply(end);
    expect(later.ended).toHaveLength(0);
    const incident = { id: 'far', status: 'handling', alarm: { open: true }, mine: { assigned: true } } as Shown;
    later.apply({ type: 'incident', cell: 'c', cursor: '1.1', incident });
    later.apply(end);
    expect(later.ended).toHaveLength(1);
  });

  it('show that the person was found', () => {
    const a = alarms();
    a.apply(frame());
    a.apply({ type: 'stood_down', incident: 'i1', kind: 'resolved', found: true, provisional: false });
    expect(a.ended).toMatchObject([{ kind: 'found' }]);
  });

  it('release surplus responders, and stay silent for them while the search continues', () => {
    const a = alarms();
    a.apply(frame());
    a.apply({ type: 'stood_down', incident: 'i1', kind: 'released', provisional: false });
    expect(a.ringing).toHaveLength(0);
    expect(a.ended).toMatchObject([{ incident: 'i1', kind: 'released' }]);
    a.apply(frame());
    expect(sounded).toHaveLength(1);
    expect(a.heard()).toEqual([{ incident: 'i1', wave: 1 }]);
  });

  it('continue under the incident that they were merged into, without another tone or an end', () => {
    const a = alarms();
    a.apply(frame());
    const tone = a.ringing[0] && toneKey(a.ringing[0]);
    a.apply({ type: 'stood_down', incident: 'i1', kind: 'merged', into: 'i2', wave: 2, provisional: false });
    expect(a.ringing.map((r) => [r.frame.incident, toneKey(r)])).toEqual([['i2', tone]]);
    expect(a.ended).toHaveLength(0);
    a.apply(frame({ incident: 'i2' }));
    expect(sounded).toHaveLength(1);
    expect(a.heard()).toEqual([{ incident: 'i2', wave: 2 }]);
  });

  it('need no second answer after a merge with the own incident', () => {
    const a = alarms();
    a.apply(frame());
    a.apply({ type: 'incident', cell: 'c', cursor: '1.1', incident: { id: 'i1', mine: { step: 'on_scene' } } as Shown });
    a.apply(frame({ incident: 'i2' }));
    a.apply({ type: 'stood_down', incident: 'i1', kind: 'merged', into: 'i2', provisional: false });
    expect(a.ringing).toHaveLength(0);
    expect(a.ended).toMatchObject([{ kind: 'merged', into: 'i2' }]);
  });

  it('tell those who have answered which incident the search continues in', () => {
    const a = alarms();
    a.apply(frame());
    a.answered('i1');
    a.apply({ type: 'stood_down', incident: 'i1', kind: 'merged', into: 'i2', provisional: false });
    expect(a.ended).toMatchObject([{ kind: 'merged', into: 'i2' }]);
  });

  it('delete the description from the device when they end', () => {
    const a = alarms();
    a.apply(frame({ card: { what: 'a girl in a red coat', photo: 'abc123' } }));
    expect(JSON.stringify({ ...window.localStorage })).toContain('red coat');
    a.apply({ type: 'stood_down', incident: 'i1', kind: 'resolved', provisional: false });
    window.dispatchEvent(new Event('pagehide'));
    expect(JSON.stringify({ ...window.localStorage })).not.toMatch(/red coat|abc123/);
  });

  it('remember thousands of waves, and list unanswered ones first in hello', () => {
    const a = alarms();
    for (let n = 0; n < 1500; n++) a.apply(frame({ incident: `i${n}`, grade: 3 }));
    for (let n = 1; n < 1500; n++) a.answered(`i${n}`);
    const after = alarms();
    for (let n = 0; n < 1500; n++) after.apply(frame({ incident: `i${n}`, grade: 3 }));
    expect(sounded).toHaveLength(1500);
    expect(after.heard()).toHaveLength(1000);
    expect(after.heard()[0]).toEqual({ incident: 'i0', wave: 1 });
  });

  it('put calls for support first, with an answer of their own', () => {
    const a = alarms();
    a.apply(frame());
    a.apply(frame({ support: 's1', wave: 0 }));
    expect(a.ringing[0]?.frame.support).toBe('s1');
    expect(a.heard()).toContainEqual({ incident: 'i1', wave: 0, support: 's1' });
    a.answered('i1', 's1');
    expect(a.ringing.map((r) => r.frame.support)).toEqual([undefined]);
  });

  it('keep ringing for support in a matter without an alarm, until it is closed', () => {
    const a = alarms();
    const quarrel = { id: 'i1', status: 'handling', alarm: { open: false }, card: {} } as Shown;
    a.apply(frame({ support: 's1', wave: 0 }));
    a.apply({ type: 'incident', incident: quarrel } as ServerFrame);
    expect([a.ringing.length, a.ended]).toEqual([1, []]);
    a.apply({ type: 'incident', incident: { ...quarrel, status: 'resolved' } } as ServerFrame);
    expect(a.ringing).toEqual([]);
  });

  it('put the more severe grade first', () => {
    const a = alarms();
    a.apply(frame({ incident: 'mild', grade: 3 }));
    a.apply(frame({ incident: 'bad', grade: 1 }));
    expect(a.ringing.map((r) => r.frame.incident)).toEqual(['bad', 'mild']);
  });

  it('stop on this device when the person has answered on another', () => {
    const a = alarms();
    a.apply(frame());
    const incident = { id: 'i1', mine: { step: 'accepted', at: '' } } as Shown;
    a.apply({ type: 'incident', cell: 'c', cursor: '1.1', incident });
    expect(a.ringing).toHaveLength(0);
    expect(a.ended).toHaveLength(0);
  });

  it('stop by the own step among those of everybody, and by nothing less than a step', () => {
    const a = alarms();
    a.apply(frame());
    const see = (more: Partial<Shown>): void =>
      a.apply({ type: 'incident', cell: 'c', cursor: '1.1', incident: { id: 'i1', ...more } as Shown });
    see({ mine: { assigned: true } });
    see({ answers: [{ person: 'wang', step: 'accepted', at: '' }] });
    expect(a.ringing).toHaveLength(1);
    see({ answers: [{ person: 'li', step: 'accepted', at: '' }] });
    expect(a.ringing).toHaveLength(0);
  });
});

it('lists a real alarm before a drill of any grade', () => {
  const a = alarms();
  a.apply(frame({ incident: 'drill', drill: true }));
  a.apply(frame({ incident: 'real', grade: 3 }));
  expect(a.ringing.map((r) => r.frame.incident)).toEqual(['real', 'drill']);
});
