import { expect, it } from 'vitest';
import { storedTasks, storeTasks } from './owntasks';

const task = { id: 'a', category: 'violence', status: 'handling', alarm: { open: true }, place: { words: '村西头' }, card: { what: '有人打人' }, note: '张家', mine: { step: 'en_route' } };

function stored(incidents: object[], awaited = false, refused = ''): string {
  const desk = { session: { person: { id: 'wang' }, refused }, outbox: { items: [] }, county: { incidents: new Map(incidents.entries()), category: () => ({}) } };
  storeTasks(desk as never, () => awaited);
  return JSON.stringify(storedTasks('wang'));
}

it('stores the card of a task, and of a sealed one only the step', () => {
  expect(stored([task])).toContain('村西头');
  expect(stored([task])).not.toContain('张家');
  expect(stored([{ ...task, sealed: true }])).toContain('en_route');
  expect(stored([{ ...task, sealed: true }])).not.toMatch(/村西头|打人|violence/);
});

it('keeps it until it has ended, is withdrawn, or the person is shut out', () => {
  for (const end of [() => stored([{ ...task, status: 'resolved' }]), () => stored([]), () => stored([], true, 'left')]) {
    stored([task]);
    expect(stored([], true)).toContain('村西头');
    expect(end()).toBe('[]');
  }
});
