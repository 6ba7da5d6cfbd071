import { ageOf } from '../lib/time/clock.svelte';
import { type Coming, minutesLeft } from '../lib/geo/eta';
import { type Fix, isCoarse, isStale } from '../lib/geo/fix';
import { ageWords, distanceWords } from './phrases';
import { say } from './words.svelte';

/** A position's age and accuracy. One that is stale, coarse or set by hand is called so. */
export function fixWords(f: Fix, now: number): string {
  const seconds = ageOf(f.at, now);
  const age = seconds < 60 ? say('phone.now') : say('age.ago', { age: ageWords(seconds) });
  const within = f.accuracy ? say(isCoarse(f) ? 'fix.coarse' : 'fix.within', { distance: distanceWords(Math.max(10, f.accuracy)) }) : '';
  return [f.by_hand ? say('fix.hand') : '', isStale(f, now) ? say('fix.stale', { age }) : age, within].filter(Boolean).join(' · ');
}

/** What somebody who has answered does in the team, or else when he arrives, or why nobody knows. plain: for villagers. */
export function arrivalWords(p: Coming, now: number, plain = false): string {
  const n = minutesLeft(p, now);
  if (p.leads) return [say('team.leader'), n ? say('phone.comes.minutes', { n }) : ''].filter(Boolean).join(' · ');
  if (p.searches) return say('phone.comes.searches');
  if (p.step === 'on_scene') return say('phone.comes.there');
  if (p.step !== 'en_route') return say(plain ? 'kiosk.agreed' : 'phone.comes.accepted');
  return n ? say('phone.comes.minutes', { n }) : say(p.due ? 'phone.comes.late' : 'phone.comes.unknown');
}
