import { expect, test, vi } from 'vitest';
import { paced } from './paced';

test('work is done once per pause while calls go on, and once more after the last', async () => {
  vi.useFakeTimers();
  let [changes, seen] = [0, 0];
  const work = vi.fn(async () => {
    seen = changes;
    await new Promise((resolve) => setTimeout(resolve, 500));
    throw new Error('no answer');
  });
  const ask = paced(work);
  while (changes++ < 100) {
    ask(1_500);
    await vi.advanceTimersByTimeAsync(100);
  }
  expect(work).toHaveBeenCalledTimes(5);
  await vi.runAllTimersAsync();
  expect([work.mock.calls.length, seen]).toEqual([6, changes]);
  vi.useRealTimers();
});
