import { expect, it } from 'vitest';
import type { Category, Shown } from '../api/api';
import { endingsOf, isComplete, stepsFor, wayTo } from './outcomes';

const quarrel = (needs: string[] = []): Category =>
  ({
    codes: [{ id: 'agreed', needs }],
    steps: [
      { id: 'hear', needed: true },
      { id: 'mediate', after: 'hear', by: ['mediator'], passes: ['agreed'], results: [{ id: 'agreed' }, { id: 'failed' }] },
      { id: 'agreement', after: 'mediate', by: ['mediator'], evidence: ['agreement'] },
    ],
  }) as Category;
const hazard = {
  codes: [{ id: 'unfounded', needs: ['inspect=unfounded'] }, { id: 'handed' }],
  steps: [{ id: 'inspect', needed: true, results: [{ id: 'confirmed' }, { id: 'unfounded' }] }],
} as Category;
const after = (...steps: [string, string?][]): Shown => ({ steps: steps.map(([step, result]) => ({ step, result })) }) as Shown;
const [worker, mediator] = [['grid_worker'], ['mediator']];

it('records the steps that an outcome implies, and none twice', () => {
  expect(wayTo('agreed', after(), quarrel(), worker)).toEqual({ along: [{ kind: 'stepped', step: 'hear' }] });
  expect(wayTo('agreed', after(['hear']), quarrel(), worker)).toEqual({ along: [] });
  expect(wayTo('unfounded', after(), hazard, worker)).toEqual({ along: [{ kind: 'stepped', step: 'inspect', result: 'unfounded' }] });
});

it('never guesses a result or evidence', () => {
  expect(wayTo('handed', after(), hazard, worker).first?.id).toBe('inspect');
  expect(wayTo('agreed', after(['hear']), quarrel(['agreement']), mediator)).toMatchObject({ along: [], first: { id: 'mediate' } });
});

it('fills in one step from the form, with an ending for each result, and leads to the first of two', () => {
  expect(endingsOf('handed', after(), hazard, worker).map((e) => e.along[0]?.result)).toEqual(['confirmed', 'unfounded']);
  const stored = quarrel(['agreement']);
  expect(endingsOf('agreed', after(['hear']), stored, mediator)).toMatchObject([{ along: [{ step: 'mediate' }, { step: 'agreement' }], filled: { id: 'agreement' } }]);
  expect(endingsOf('agreed', after(['hear']), stored, worker)).toEqual([]);
  const two = { steps: ['look', 'mend'].map((id) => ({ id, needed: true, evidence: ['words'] })) } as Category;
  expect(endingsOf('done', after(), two, worker)).toMatchObject([{ along: [], first: { id: 'look' } }]);
});

it('bars an outcome that needs a step of another role, until that is recorded', () => {
  const stored = quarrel(['agreement']);
  expect(wayTo('agreed', after(['hear']), stored, worker).barred?.id).toBe('agreement');
  expect(wayTo('agreed', after(['hear'], ['mediate', 'agreed'], ['agreement']), stored, worker)).toEqual({ along: [] });
});

it('offers the steps of the own roles whose turn has come', () => {
  const offered = (i: Shown, roles: string[]): string[] => stepsFor(i, quarrel(), roles).map((s) => s.id);
  expect(offered(after(['hear']), worker)).toEqual(['hear']);
  expect(offered(after(['hear'], ['mediate', 'failed']), mediator)).toEqual(['hear', 'mediate']);
});

it('calls an outcome complete only with its steps and evidence', () => {
  expect(isComplete('agreed', after(['hear']), quarrel())).toBe(true);
  expect(isComplete('agreed', after(['hear']), quarrel(['agreement']))).toBe(false);
  expect(isComplete('agreed', { ...after(['hear']), lacks: ['evidence: words'] }, quarrel())).toBe(false);
});
