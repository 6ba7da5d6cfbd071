import { expect, test } from 'vitest';
import type { WarningConflict, WarningView } from '../../../lib/api/api';
import { conflictWords } from './conflict';

const lost: WarningConflict = {
  by: '何副班', won_by: '县值班', won_at: '2027-07-31T02:10:00+08:00', terms: { hazard: 'flood', level: 'red', issuer: '县防指', advice: '去粮库', until: 0 },
};
const steps = (w: Partial<WarningView>, more: Partial<WarningConflict>): string | undefined => conflictWords({ state: 'open', ...w } as WarningView, { ...lost, ...more })[2];

test('a desk is told which villages a lost change concerns, and only what it can do', () => {
  expect(steps({ may_change: true }, { heard: ['陈庄村'], added: ['南洼村'] })).toMatch(/^陈庄村.*重新叫.*南洼村照样在叫.*再更新/);
  expect(steps({ may_change: true }, { ended: true })).toMatch(/^请更新.*各村重新答复/);
  expect(steps({}, { ended: true })).toMatch(/^请.*县/);
  expect(steps({ state: 'ended' }, { added: ['南洼村'] })).toMatch(/重新转发.*南洼村/);
  expect(steps({ state: 'expired' }, { added: ['南洼村'] })).toMatch(/重新转发。$/);
});
