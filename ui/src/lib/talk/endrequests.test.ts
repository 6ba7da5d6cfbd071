import { expect, it } from 'vitest';
import type { Sound } from '../sound/sound.svelte';
import { attentionOf } from './channel.svelte';
import type { Desk } from '../desk/desk.svelte';
import { syncTones } from '../desk/tones.svelte';
import { findTones } from './findtones';

it('rings the desk for each find until somebody has looked at it', () => {
  const finds = [{ event: 'first', found: true }];
  const search = { id: 'a', status: 'handling', alarm: { open: true }, waves: [], found_said: true, may: ['resolved'], end_requests: finds };
  const desk = { page: 'dispatch', session: { person: { id: 'li' } }, alarms: { ringing: [] }, outbox: { items: [] }, county: { incidents: new Map([['a', search]]) } } as unknown as Desk;
  function tones(): string[] {
    const rung: string[] = [];
    syncTones({ keepOnly: () => undefined, ring: (name: string) => rung.push(name) } as unknown as Sound, [desk], findTones(desk));
    return rung;
  }
  expect(tones()).toEqual(['found/first']);
  attentionOf(desk).markRead(finds);
  finds.push({ event: 'second', found: true });
  expect(tones()).toEqual(['found/second']);
});
