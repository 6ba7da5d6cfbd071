import { expect, it } from 'vitest';
import type { Category, Shown } from '../api/api';
import { nextPossibleStep, isPossible, missingSteps } from './requiredsteps';

const name = { zh: '', en: '' };
const dispute = {
  codes: [{ id: 'agreed', name, needs: ['agreement'] }, { id: 'moved', name, needs: ['hear=again'] }, { id: 'withdrawn', name }],
  steps: [
    { id: 'hear', name, needed: true },
    { id: 'mediate', name, after: 'hear', passes: ['agreed'] },
    { id: 'agreement', name, after: 'mediate' },
  ],
} as unknown as Category;
const after = (...steps: [string, string?][]): Shown => ({ steps: steps.map(([step, result]) => ({ step, result })) }) as unknown as Shown;
const ids = (i: Shown, code?: string): string[] => missingSteps(i, dispute, code).map((s) => s.id);

it('lists the missing steps of a code, and none for a code without any', () => {
  expect(ids(after())).toEqual(['hear']);
  expect(ids(after(['hear']), 'withdrawn')).toEqual([]);
  expect(ids(after(['hear']), 'agreed')).toEqual(['agreement']);
  expect(ids(after(['hear']), 'moved')).toEqual(['hear']);
  expect(ids(after(['hear', 'again']), 'moved')).toEqual([]);
});

it('leads to the step that is possible now; a failed one must be repeated', () => {
  const agreement = dispute.steps?.[2];
  if (!agreement) throw new Error('no such step');
  expect(nextPossibleStep(after(), dispute, agreement).id).toBe('hear');
  expect(nextPossibleStep(after(['hear'], ['mediate', 'failed']), dispute, agreement).id).toBe('mediate');
  expect(isPossible(after(['hear'], ['mediate', 'failed'], ['mediate', 'agreed']), dispute, agreement)).toBe(true);
});
