import type { zhChecks } from '../zh/checks';

export const enChecks: Record<keyof typeof zhChecks, string> = {
  'checks.title': 'Check several',
  'checks.all': 'Select all',
  'checks.pass': 'Pass {n}',
  'checks.open': 'Open',
  'checks.unsatisfied': 'Somebody is not satisfied: open it',
  'checks.sealed': 'Confidential: open it to check it',
  'checks.reopened': 'It was reopened: open it to check it',
  'checks.gone': 'Somebody else has checked it, or it has changed',
  'checks.more': 'At most {most} at a time. Open this again for the other {n}.',
  'checks.passed': '{n} passed.',
  'checks.refused': '{n} refused: each row says why.',
  'checks.pending': '{n} not recorded yet.',
};
