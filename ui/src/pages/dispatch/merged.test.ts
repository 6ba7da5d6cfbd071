import { describe, expect, it } from 'vitest';
import type { Category, Line, Shown } from '../../lib/api/api';
import { numberOf, shortNumber } from '../../lib/incident/number';
import { alarmsAt, allMergedInto, comingTo, mergedInto, mergeLoses, linesAfterMerge } from './merged';

const line = (kind: Line['kind'], over: Partial<Line> = {}): Line => ({ event: kind, kind, station: 's', at: '', told_at: '', verdict: 'accepted', ...over }) as Line;
const incident = (over: Partial<Shown>): Shown => ({ id: 'a', status: 'merged', ...over }) as Shown;

describe('a merged incident', () => {
  it('has the number that stations derive', () => {
    expect(numberOf('6f0ac9f5-4a5e-5f3a-9e0f-6d1f3f7f2a11')).toBe('62978037'); // as in alerts.TestNumbers
    expect(shortNumber('000000ff-0000-5000-8000-000000000000')).toBe('0255');
  });

  it('counts events since the merge, without receipts', () => {
    const timeline = [line('raised'), line('clue'), line('merged'), line('receipts'), line('clue'), line('note')];
    expect(linesAfterMerge(timeline).map((l) => l.kind)).toEqual(['clue', 'note']);
    expect(linesAfterMerge([line('raised'), line('merged', { verdict: 'lacking' }), line('clue')])).toEqual([]);
    expect(mergedInto([incident({ merged_into: 'b', timeline }), incident({ id: 'c', merged_into: 'b' }), incident({ id: 'd' })]).get('b')).toEqual({ n: 2, fresh: 2 });
  });

  it('is found through others, also in a circle', () => {
    const all = [incident({ id: 'c', merged_into: 'b' }), incident({ id: 'b', merged_into: 'a' }), incident({ id: 'a', merged_into: 'c' }), incident({ id: 'd' })];
    expect(allMergedInto('a', all).map((o) => o.id)).toEqual(['c', 'b']);
  });

  it('is not offered where something would be lost', () => {
    const loses = (gone: object, kept: object) => {
      const open = (over: object): Shown => incident({ drill: false, alarm: { open: false }, ...over });
      return mergeLoses(open(gone), open(kept), (o) => o.category === 'domestic', true);
    };
    const [sealed, silent, asked] = [{ category: 'domestic' }, { silent: true }, { departments: [{ department: 'power' }] }];
    expect([loses({ drill: true }, {}), loses({ alarm: { open: true } }, {}), loses(sealed, {}), loses(silent, {}), loses(asked, sealed), loses(asked, silent)]).toEqual([
      'drill', 'alarm', 'sealed', 'silent', 'department', 'department',
    ]);
    expect(loses({ alarm: { open: true } }, { ...sealed, alarm: { open: true } })).toBe('public');
    expect([loses({}, sealed), loses(silent, sealed), loses(asked, {})]).toEqual([undefined, undefined, undefined]);
  });

  it('lists who is on the way by their latest answer', () => {
    const answer = (person: string, step: string) => ({ person, step, at: '' });
    const i = incident({
      answers: [answer('a', 'en_route'), answer('b', 'declined'), answer('c', 'accepted')],
      assigned: [{ person: 'b', by: 'd', at: '' }, { person: 'e', by: 'd', at: '' }, { person: 'c', by: 'd', at: '' }],
    } as Partial<Shown>);
    expect(comingTo(i)).toEqual(['a', 'c', 'e']);
  });
});

it('offers a call the alarms of its village that would call the same people', () => {
  const categories = [{ id: 'missing', alarm: true, search: true }, { id: 'panic', alarm: true, police_only: true }, { id: 'abuse', alarm: true, police_only: true, sealed: true }] as Category[];
  const of = (id: string): Category | undefined => categories.find((c) => c.id === id);
  const alarm = (id: string, more = {}): Shown => incident({ id, category: id, grade: 1, raised_at: '', drill: false, place: { grid: 'a' }, alarm: { open: true }, may: ['merged'], ...more });
  const all = [alarm('fire'), alarm('abduction', { chase: {} }), alarm('panic'), alarm('abuse', { sealed: true }), alarm('far', { place: { grid: 'b' } }), alarm('drill', { drill: true })];
  const offered = (id: string): string[] => alarmsAt({ grid: 'a' }, of(id), false, all, of).map((i) => i.id);
  expect([offered('missing'), offered('abuse')]).toEqual([['abduction', 'fire'], ['abuse']]);
});
