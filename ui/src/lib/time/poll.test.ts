import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { poll } from './poll';

let stop: () => void;
const pass = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);
const slowly = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 5000));

function hide(hidden: boolean): void {
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(hidden);
  document.dispatchEvent(new Event('visibilitychange'));
}

beforeEach(() => void vi.useFakeTimers());

afterEach(() => {
  stop();
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it('reads after the first pause, and then regularly', async () => {
  const read = vi.fn();
  stop = poll(read, 1000, 200);
  await pass(199);
  expect(read).toHaveBeenCalledTimes(0);
  await pass(2001);
  expect(read).toHaveBeenCalledTimes(3);
});

it('rests in a hidden tab, and reads at once when it is shown', async () => {
  const read = vi.fn();
  stop = poll(read, 1000);
  await pass(500);
  hide(true);
  await pass(60_000);
  expect(read).toHaveBeenCalledTimes(1);
  hide(false);
  expect(read).toHaveBeenCalledTimes(2);
  await pass(1000);
  expect(read).toHaveBeenCalledTimes(3);
});

it('keeps one rhythm after a short look at another tab', async () => {
  const read = vi.fn();
  stop = poll(read, 1000);
  await pass(500);
  hide(true);
  hide(false);
  await pass(3000);
  expect(read).toHaveBeenCalledTimes(5);
});

it('starts no reading while one is on its way', async () => {
  const read = vi.fn(slowly);
  stop = poll(read, 1000);
  await pass(2000);
  hide(true);
  hide(false);
  await pass(3999);
  expect(read).toHaveBeenCalledTimes(1);
  await pass(1);
  expect(read).toHaveBeenCalledTimes(2);
});

it('goes on after a failure, and lets the result choose the pause', async () => {
  const read = vi.fn<() => Promise<number>>().mockRejectedValueOnce(new Error('no link')).mockResolvedValue(100);
  stop = poll(read, (pause) => pause ?? 5000);
  await pass(4999);
  expect(read).toHaveBeenCalledTimes(1);
  await pass(101);
  expect(read).toHaveBeenCalledTimes(3);
});

it.each([
  ['during a reading', 2000],
  ['between two readings', 5500],
])('reads no more once it is stopped %s', async (_, after) => {
  const read = vi.fn(slowly);
  stop = poll(read, 1000);
  await pass(after);
  stop();
  await pass(60_000);
  hide(false);
  expect(read).toHaveBeenCalledTimes(1);
});
