import { flushSync } from 'svelte';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { longestMute, Sound } from './sound.svelte';

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('sound', () => {
  it('repeats a tone of grade 1 every 5 s and an assignment every 10 s, until answered', () => {
    const s = new Sound();
    s.ring('a', 'first');
    s.ring('b', 'assigned');
    expect(s.played).toBe(2);
    vi.advanceTimersByTime(10_000);
    expect(s.played).toBe(5);
    s.keepOnly(new Set(['b']));
    vi.advanceTimersByTime(10_000);
    expect(s.played).toBe(6);
    s.keepOnly(new Set());
    vi.advanceTimersByTime(60_000);
    expect(s.played).toBe(6);
  });

  it('reminds of unread replies once a minute', () => {
    const s = new Sound();
    s.ring('replies', 'unread');
    vi.advanceTimersByTime(179_000);
    expect(s.played).toBe(3);
  });

  it('plays other tones once, however often the state is synchronised', () => {
    const s = new Sound();
    s.ring('a', 'other');
    s.ring('a', 'other');
    vi.advanceTimersByTime(60_000);
    expect(s.played).toBe(1);
  });

  it('plays five simultaneous alarms one after the other, and repeats them as one', async () => {
    const begun: number[] = [];
    const param = { value: 0, setValueAtTime: () => undefined, linearRampToValueAtTime: () => undefined };
    const part = { gain: param, frequency: param, connect: <T>(to: T): T => to, start: (at: number) => begun.push(at), stop: () => undefined };
    vi.stubGlobal('AudioContext', class {
      state = 'running';
      currentTime = 0;
      resume = (): Promise<void> => Promise.resolve();
      createOscillator = (): unknown => ({ ...part });
      createGain = (): unknown => ({ ...part });
    });
    const s = new Sound();
    await s.unlock();
    for (const name of ['a', 'b', 'c', 'd', 'e']) s.ring(name, 'first');
    expect(s.played).toBe(5);
    expect(begun).toHaveLength(20);
    expect(begun).toEqual([...begun].sort((x, y) => x - y));
    vi.advanceTimersByTime(5_000);
    expect(s.played).toBe(6);
    s.keepOnly(new Set(['e']));
    vi.advanceTimersByTime(5_000);
    expect(s.played).toBe(7);
  });

  // An effect that played the link-lost tone once depended on state that playing changes, and ran for ever.
  it('can be played in an effect without triggering it again', async () => {
    vi.stubGlobal('AudioContext', class {
      state = 'suspended';
      resume = (): Promise<void> => Promise.resolve();
    });
    const s = new Sound();
    await s.unlock();
    expect(s.locked).toBe(true);
    let lost = $state(false);
    const stop = $effect.root(() => {
      $effect(() => {
        if (lost) s.play('lost');
      });
    });
    flushSync();
    lost = true;
    flushSync();
    s.mute(1000, 'unlocking or muting is no reason to play it again');
    s.unmute();
    s.locked = !s.locked;
    flushSync();
    expect(s.played).toBe(1);
    stop();
  });

  it('can be muted for ten minutes at most', () => {
    const s = new Sound();
    s.mute(60 * 60_000, 'meeting');
    expect(s.mutedUntil - Date.now()).toBe(longestMute);
    s.unmute();
    expect(s.mutedUntil).toBe(0);
  });
});
