import type { Category, InputView } from '../../../lib/api/api';
import { ageOf } from '../../../lib/time/clock.svelte';
import { timeOf } from '../../../lib/time/times';
import { ageWords, ringWords, sayAge } from '../../../words/phrases';
import { roleName } from '../../../words/roles.svelte';
import { chosen, say } from '../../../words/words.svelte';

// What the page says of an input. Its state is what its station last said, which may be old or missing.

export const testMinutes = 10;
/** After so many seconds a station's answer no longer counts as the present state. */
const freshFor = 300;

/** A test or pause ends by itself, also between two readings. */
export const modeAt = (v: InputView, now: number): InputView['mode'] => (v.until && Date.parse(v.until) <= now ? 'on' : v.mode);

/** Whether the last change is recorded and the input's station has confirmed it. */
export const inForce = (v: InputView): boolean => !v.waiting && Boolean(v.state?.current);

export const isUnknown = (v: InputView, now: number): boolean => !v.state || (ageOf(v.state.as_of, now) ?? Infinity) > freshFor;

export function modeWords(v: InputView, now: number): string {
  const mode = modeAt(v, now);
  return mode === 'testing' || mode === 'paused' ? say(`inputs.mode.${mode}`, { time: timeOf(v.until, now) }) : say('inputs.mode.on');
}

export function agedWords(at: string, now: number): string {
  const [time, seconds] = [timeOf(at, now), ageOf(at, now)];
  return seconds === undefined ? time : say('inputs.heard.at', { time, age: ageWords(seconds) });
}

export function heardWords({ state }: InputView, now: number): string {
  return state?.heard ? agedWords(state.heard, now) : say(state ? 'inputs.heard.never' : 'inputs.heard.unknown');
}

/** What is wrong with an input, the gravest first. */
export function troublesOf(v: InputView): string[] {
  const faults = (v.state?.faults ?? []).filter((f) => f !== 'no_category' || !v.problem); // the problem says the same, and more
  return [
    v.state?.alarm && say('inputs.alarm'),
    v.problem?.[chosen.language],
    ...faults.map((f) => say(`inputs.fault.${f}`)),
    v.waiting ? say('inputs.waiting') : v.state && !v.state.current && say('inputs.behind'),
  ].filter((t) => typeof t === 'string');
}

/** Why the state that is shown may not be the present one; empty if it is. */
export function doubtOf(v: InputView, now: number): string {
  if (!isUnknown(v, now)) return '';
  return (v.state && sayAge('inputs.old', v.state.as_of, now)) || say('inputs.unanswered');
}

/** Whether something is wrong with it, or it raises no real alarm for now. */
export const needsAttention = (v: InputView, now: number): boolean => troublesOf(v).length > 0 || modeAt(v, now) !== 'on';

/** The place in the list, lowest first. In a large county many stations have not been asked yet, so those do not lead. */
export function rankOf(v: InputView, now: number): number {
  return [v.state?.alarm, v.problem ?? v.state?.faults?.length, needsAttention(v, now), isUnknown(v, now), true].findIndex(Boolean);
}

/** How far a running test has come. A signal that only says that the device is alive is just heard. */
export function testStep(v: InputView): { step: 'wait' | 'press' | 'heard' | 'arrived'; at?: string } {
  if (!v.state || !inForce(v)) return { step: 'wait' };
  const began = Date.parse(v.since ?? '');
  const { raised, was_drill, heard } = v.state;
  if (raised && was_drill && Date.parse(raised) >= began) return { step: 'arrived', at: raised };
  return heard && Date.parse(heard) >= began ? { step: 'heard', at: heard } : { step: 'press' };
}

/** Whom an input of this category calls. */
export function callsWords(c: Category): string {
  if (!c.alarm) return say('inputs.calls.nobody');
  if (c.police_only) return say('inputs.calls.police');
  return say('inputs.calls', { ring: ringWords(c.rings[0] ?? 0), roles: c.wakes.filter((r) => r !== 'dispatcher').map(roleName).join(say('village.and')) });
}
