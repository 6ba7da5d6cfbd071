import { afterEach, expect, test } from 'vitest';
import { learnRoles, roleName, roleWords } from './roles.svelte';

const power = { id: 'power', name: { zh: '供电所', en: 'Power company' }, as: 'department_desk' };

afterEach(() => learnRoles([]));

test('a role of the county is called as its rules name it, and not by the role as which it counts', () => {
  learnRoles([power]);
  expect(roleName('power')).toBe('供电所');
  expect(roleWords(['volunteer', 'power', 'department_desk'])).toBe('志愿者 · 供电所');
  expect(roleWords(['department_desk', 'power'])).toBe('归口部门 · 供电所');
});

test('a role that the rules no longer have is not shown by its id', () => {
  expect(roleWords(['forest'])).toBe('其他人员');
});
