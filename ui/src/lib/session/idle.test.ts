// @vitest-environment jsdom
import { afterEach, expect, test, vi } from 'vitest';
import { Problem } from '../api/client';
import { watchIdleness } from './idle';

afterEach(() => void vi.useRealTimers());

test('only the person counts as activity, and the station decides', async () => {
  vi.useFakeTimers();
  const answer = { idle_locks: true, idle_seconds: 120 };
  const station = { get: vi.fn().mockResolvedValue(answer), post: vi.fn().mockResolvedValue(answer) };
  const onIdle = vi.fn();
  const stop = watchIdleness(station, onIdle);
  await vi.advanceTimersByTimeAsync(600_000); // another tab keeps the session in use
  expect(station.post).toHaveBeenCalledTimes(1);
  expect(onIdle).not.toHaveBeenCalled();

  for (const sign of ['keydown', 'pointermove']) window.dispatchEvent(new Event(sign));
  expect(station.post).toHaveBeenCalledTimes(2);
  station.get.mockRejectedValue(new Problem(401, { code: 'locked' }));
  await vi.advanceTimersByTimeAsync(30_000);
  expect(onIdle).toHaveBeenCalled();
  stop();
});
