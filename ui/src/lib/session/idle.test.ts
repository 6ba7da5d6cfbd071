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

// The station hears of the last key late, and the page hears of the refusal late. The two delays add up.
test('the page hides within half a minute of the limit', async () => {
  vi.useFakeTimers();
  const answer = { idle_locks: true, idle_seconds: 120 };
  let usedAt = 0;
  const post = vi.fn().mockImplementation(async () => {
    usedAt = Date.now();
    return answer;
  });
  const get = vi.fn().mockImplementation(async () => {
    if (Date.now() - usedAt > 120_000) throw new Problem(401, { code: 'locked' });
    return answer;
  });
  const onIdle = vi.fn();
  const stop = watchIdleness({ get, post }, onIdle);
  await vi.advanceTimersByTimeAsync(1000);
  window.dispatchEvent(new Event('keydown'));
  await vi.advanceTimersByTimeAsync(120_000);
  expect(onIdle).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(30_000);
  expect(onIdle).toHaveBeenCalled();
  stop();
});
