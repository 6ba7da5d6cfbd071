import { cleanup, fireEvent, render, screen, within } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import type { WarningReply } from '../../../lib/api/api';
import { repliesOf } from './roll';
import RollReplies from './RollReplies.svelte';

afterEach(cleanup);

const text = (minute: number, words: string, more: Partial<WarningReply> = {}): WarningReply => {
  const at = `2027-07-31T02:2${minute}:00+08:00`;
  return { id: words, name: '田守业', way: 'sms', text: words, times: 1, first_at: at, at, read: false, ...more };
};
const of = (...replies: WarningReply[]): ReturnType<typeof repliesOf> => repliesOf(replies.map((r) => ({ village: { id: r.id, name: '辛屯村' }, state: 'answered', box: 'none', replies: [r] })));
const listed = (): (string | undefined)[] => within(screen.getByRole('list', { name: '没读的来话' })).getAllByRole('listitem').map((li) => /“(.*)”/.exec(li.textContent)?.[1]);

test('a reply that was just read keeps its place under the pointer, so that a second click reads no other', async () => {
  const dike = text(2, '<b>河堤</b>漏水了');
  const { rerender } = render(RollReplies, { replies: of(dike, text(1, '马上落实')), unread: 2, take: vi.fn() });
  const region = screen.getByRole('region', { name: '村里来话' });
  await fireEvent.pointerMove(region);
  await rerender({ replies: of(dike, text(1, '马上落实', { read: true })), unread: 1 });
  expect(listed()).toEqual(['马上落实', dike.text]);
  await fireEvent.pointerLeave(region);
  expect(listed()).toEqual([dike.text]);
  expect(region.querySelector('details')?.textContent).toContain('马上落实');
});

test('a text that has not arrived says so, and makes no incident', () => {
  render(RollReplies, { replies: of(text(1, '', { awaited: true })), unread: 1, take: vi.fn() });
  expect(screen.getByText(/文字还没传到本站/)).toBeTruthy();
  expect(screen.queryByRole('button', { name: /转为警情/ })).toBeNull();
});
