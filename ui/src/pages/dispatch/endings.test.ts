import { expect, it } from 'vitest';
import type { Category, Shown } from '../../lib/api/api';
import { endingAction, reasonsOf } from './endings';

const code = (id: string, zh: string): unknown => ({ id, name: { zh, en: id } });
const fire = { alarm: true, evidence: ['words'], codes: [code('dealt_with', '处置完毕'), code('unfounded', '核查属误报')] } as Category;
const incident = (over: object): Shown => ({ alarm: { open: true }, coming: 0, may: ['resolved', 'cancelled', 'stood_down'], ...over }) as Shown;
const went = { answers: [{ step: 'released' }] };

it.each<[string, object, Category, string]>([
  ['nobody went', { answers: [{ step: 'declined' }] }, fire, 'dealt_with,cancelled,stood_down'],
  ['somebody went', went, fire, 'dealt_with,unfounded,stood_down'],
  ['somebody went, and the category has no such outcome', went, { ...fire, codes: fire.codes?.slice(0, 1) ?? [] }, 'dealt_with,cancelled,stood_down'],
  ['an officer', { may: ['resolved'] }, fire, 'dealt_with,unfounded'],
  ['a small matter', { ...went, alarm: { open: false } }, { ...fire, alarm: false }, 'dealt_with,unfounded,cancelled'],
])('offers the reasons of %s', (_, over, category, want) => {
  expect(reasonsOf(incident(over), category).map((r) => r.code ?? r.kind).join()).toBe(want);
});

it("lets a reason's own words serve where a station requires words", () => {
  const actions = (c: Category, typed = ''): unknown[] => reasonsOf(incident({}), c).slice(0, 2).map((r) => endingAction(incident({}), c, r, typed, false));
  expect(actions(fire)).toEqual([{ kind: 'resolved', code: 'dealt_with', words: '处置完毕' }, { kind: 'cancelled', reason: '误报' }]);
  expect(actions(fire, '烧荒')).toEqual([{ kind: 'resolved', code: 'dealt_with', words: '烧荒' }, { kind: 'cancelled', reason: '烧荒' }]);
  expect(actions({ ...fire, evidence: [] })[0]).toEqual({ kind: 'resolved', code: 'dealt_with' });
});
