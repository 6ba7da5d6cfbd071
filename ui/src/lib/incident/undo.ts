import type { Shown } from '../api/api';

export type Slip = NonNullable<Shown['undo']>[number];

/** What the viewer can still take back, the latest last. */
export const slipsOf = (i: Shown, now: number): Slip[] => (i.undo ?? []).filter((u) => Date.parse(u.until) > now);

/** Those who were on their way when the alarm ended, and have not gone to another one. */
export function askedAgain(slip: Slip, incidents: Iterable<Shown>): string[] {
  const elsewhere = new Set<string>();
  for (const i of incidents) {
    if (!i.alarm.open) continue;
    for (const a of i.answers ?? []) if (a.step !== 'declined' && a.step !== 'released') elsewhere.add(a.person);
  }
  return (slip.asks ?? []).filter((person) => !elsewhere.has(person));
}
