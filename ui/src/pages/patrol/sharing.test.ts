import { expect, it } from 'vitest';
import type { Desk } from '../../lib/desk/desk.svelte';
import { sharedWords } from './sharing';

const phone = (role: string, duty: boolean, step?: string, open = true, leader = 'another'): Desk =>
  ({
    own: { duty, at: { lon: 116.5, lat: 39.3 } },
    session: { person: { id: 'me', roles: [role] } },
    county: { incidents: new Map([['x', { id: 'x', alarm: { open }, team: { leader: { person: leader } }, mine: step ? { step } : {} }]]) },
  }) as unknown as Desk;

// Stations share a volunteer's position between their answer and their release, and that of police on duty.
it.each([
  ['an idle volunteer', phone('volunteer', true), '现在没有人看得到您在哪里'],
  ['a volunteer on the way', phone('volunteer', true, 'en_route'), '调度员、民警和带队的看得到您在哪里，办完就停'],
  ['a volunteer who went off duty on the way', phone('volunteer', false, 'accepted'), '调度员、民警和带队的看得到您在哪里，办完就停'],
  ['a volunteer after the alarm', phone('volunteer', true, 'on_scene', false), '现在没有人看得到您在哪里'],
  ['the leader', phone('grid_leader', true, 'accepted', true, 'me'), '您在带队，来帮忙的人都看得到您在哪里'],
  ['an officer on duty', phone('officer', true), '值守时调度员和值守的同事看得到您在哪里'],
  ['a volunteer on the way without a position', { ...phone('volunteer', true, 'accepted'), own: { duty: true } } as Desk, '有了定位，调度员和民警才看得到您在哪里'],
  ['an officer off duty', phone('officer', false), '也没有人看得到您在哪里'],
])('shows %s who sees the position', (_, desk, words) => expect(sharedWords(desk)).toBe(words));
