import { expect, it } from 'vitest';
import type { Category } from '../api/api';
import { hearsNoAlarm } from './groups';

it('spares a group the duty of alarms, unless another role or the rules call its people', () => {
  const errands = { roles: ['errand_group', 'reporter'] };
  expect(hearsNoAlarm(errands)).toBe(true);
  expect(hearsNoAlarm({ roles: [...errands.roles, 'volunteer'] })).toBe(false);
  expect(hearsNoAlarm(errands, [{ wakes: ['errand_group'] } as Category])).toBe(false);
  expect([hearsNoAlarm({ roles: [] }), hearsNoAlarm({ roles: ['reporter'] }), hearsNoAlarm(undefined)]).toEqual([false, false, false]);
});
