import { flushSync } from 'svelte';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Shown } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { Pages } from '../../lib/api/pages.svelte';
import { Search } from './search.svelte';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it.each([
  ['the link is back', 'down', 0],
  ['a request has failed', 'up', 5_000],
])('goes on after %s', async (_, state, wait) => {
  const feed = $state({ state });
  const get = vi.fn().mockRejectedValueOnce(new Error('unreachable')).mockResolvedValue({ pages: [{ digest: 'd', timeline: [] }] });
  const county = { incidents: new Map([['x', { id: 'x', earlier: { timeline: ['d'] } } as Shown]]), pages: new Pages() };
  let search!: Search;
  const close = $effect.root(() => {
    search = new Search(() => ({ county, client: { get }, feed }) as unknown as Desk, () => '拐杖');
  });
  flushSync();
  await vi.advanceTimersByTimeAsync(0);
  expect(search.incomplete).toBe(true);
  feed.state = 'up';
  flushSync();
  await vi.advanceTimersByTimeAsync(wait);
  expect(search.incomplete).toBe(false);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(get).toHaveBeenCalledTimes(2);
  close();
});
