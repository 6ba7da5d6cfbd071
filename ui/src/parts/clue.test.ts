import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, it, vi } from 'vitest';
import type { Action, Place } from '../lib/api/api';
import type { Desk } from '../lib/desk/desk.svelte';
import ClueForm from './ClueForm.svelte';

afterEach(cleanup);

function form(more: { secondHand?: boolean; here?: Place }): { sent: () => Action } {
  const sent = vi.fn<(id: string, action: Action) => Promise<{ id: string }>>(() => Promise.resolve({ id: 'item' }));
  const county = {
    knows: () => false,
    grids: { grids: [{ id: 'zhangyong', name: '张永村' }], landmarks: [{ name: '韩村集市' }] },
  };
  const desk = { own: {}, county, do: sent } as unknown as Desk;
  render(ClueForm, { desk, incident: { id: 'x', place: { lon: 116.5, lat: 39.32 } }, done: () => undefined, ...more });
  return { sent: () => sent.mock.calls[0]?.[1] as Action };
}

// A witness calls: the dispatcher enters the place by the name that the caller uses.
it.each([
  ['韩村集市东门', { words: '韩村集市东门' }],
  ['张永村', { grid: 'zhangyong' }],
])('accepts %s as a place', async (name, place) => {
  const { sent } = form({ secondHand: true });
  await fireEvent.click(screen.getByRole('button', { name: '看到了' }));
  await fireEvent.input(screen.getByLabelText('地名（村、学校、桥、路口）'), { target: { value: name } });
  await fireEvent.submit(screen.getByRole('form'));
  expect(sent()).toMatchObject({ kind: 'clue', seen: true, place });
});

it('uses the station as the place of a screen without a position', async () => {
  const { sent } = form({ here: { lon: 116.4, lat: 39.3 } });
  await fireEvent.click(screen.getByRole('button', { name: '看到了' }));
  await fireEvent.submit(screen.getByRole('form'));
  expect(sent()).toMatchObject({ place: { lon: 116.4, lat: 39.3 } });
});
