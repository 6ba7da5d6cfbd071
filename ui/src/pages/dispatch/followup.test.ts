import { expect, it } from 'vitest';
import { type FollowUp, followUpActions } from './followup';

it.each<[FollowUp['call'], string[], boolean, string]>([
  ['reached', ['reporter'], true, 'followed_up,rated,judged'],
  ['reached', [], true, 'followed_up,judged'],
  ['reached', ['reporter', '东邻'], true, 'followed_up,rated'],
  ['unreached', ['reporter'], true, 'followed_up'],
  ['givenup', ['reporter'], false, 'followed_up,judged'],
  ['', [], true, 'judged'],
  ['nonumber', ['reporter'], true, 'call_waived'],
  ['', ['reporter'], true, 'rated,judged'],
  ['', ['reporter'], false, 'rated'],
])('counts only when every party has given a verdict: call %s, open %j, may count %s', (call, unrated, mayCount, want) => {
  const actions = followUpActions({ call, words: '', verdicts: { reporter: { satisfaction: 'partly' } } }, unrated, mayCount);
  expect(actions.map((a) => a.kind).join()).toBe(want);
});

it('counts without those whom the caller cannot ask any more', () => {
  const kinds = (rest: boolean): string => followUpActions({ call: '', words: '', verdicts: {}, rest }, ['东邻'], true).map((a) => a.kind).join();
  expect([kinds(false), kinds(true)]).toEqual(['', 'call_waived,judged']);
});

it('does not wait for the verdict of somebody who cannot be called', () => {
  const actions = followUpActions({ call: 'reached', words: '', verdicts: { reporter: { satisfaction: 'partly' } } }, ['reporter', 'reporter:b'], true, ['reporter']);
  expect(actions.map((a) => a.kind).join()).toBe('followed_up,rated,call_waived,judged');
});
