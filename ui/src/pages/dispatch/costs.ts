import type { Cost, DeliveryStatus } from '../../lib/api/api';
import { say } from '../../words/words.svelte';
import { mostNamed } from './rung';

/** A modem calls so many people of a wave, as notify.maxCalls. */
const modemCalls = 3;
const notRung = ['no_number', 'quiet_hours', 'day_off'];

/** What calling these people again would take of each way, as far as the earlier waves tell. Below grade 1 a text replaces the call. */
export function againWords(costs: Cost[], people: DeliveryStatus[], grade: number): string[] {
  const rung = people.filter(({ bell }) => !notRung.includes(bell?.sms ?? bell?.call ?? ''));
  const sms = costs.some((c) => c.way === 'sms') ? rung.filter((p) => p.bell?.sms !== 'landline').length : 0;
  const needs = { sms, line: grade === 1 ? rung.length : rung.length - sms, call: grade === 1 ? Math.min(rung.length, modemCalls * Math.ceil(people.length / mostNamed)) : 0 };
  return costs.flatMap(({ way, left, allowed }) => {
    const beyond = needs[way] > allowed && allowed < left ? say('cost.beyond', { allowed }) : '';
    return needs[way] ? [say(way === 'sms' ? 'cost.texts' : 'cost.calls', { n: needs[way], left }) + beyond] : [];
  });
}
