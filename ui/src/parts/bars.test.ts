import { describe, expect, it } from 'vitest';
import { Bars } from './bars.svelte';

function turns(bars: Bars, n: number): (string | undefined)[] {
  return Array.from({ length: n }, () => {
    const rank = bars.shown?.rank;
    bars.pass();
    return rank;
  });
}

describe('the one bar', () => {
  it('shows standing bars in turn, the most urgent first', () => {
    const bars = new Bars();
    for (const rank of ['cut', 'nearby', 'silent'] as const) bars.join({ rank });
    expect(turns(bars, 4)).toEqual(['silent', 'cut', 'nearby', 'silent']);
  });

  it('keeps an order until it is answered, and then shows what waited', () => {
    const bars = new Bars();
    bars.join({ rank: 'cut' });
    const answered = bars.join({ rank: 'order' });
    expect(turns(bars, 2)).toEqual(['order', 'order']);
    answered();
    expect(turns(bars, 2)).toEqual(['cut', 'cut']);
  });

  it('returns to a call for support after a look at the next bar', () => {
    const bars = new Bars();
    for (const rank of ['checkin', 'support'] as const) bars.join({ rank });
    bars.next();
    expect(turns(bars, 3)).toEqual(['checkin', 'support', 'support']);
  });
});
