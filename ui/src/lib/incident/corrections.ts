import type { Category, Line, Shown } from '../api/api';

/** The category that each line speaks of, by its event: the desk may have corrected it since. */
export function categoriesOf(lines: Line[], find: (id: string) => Category | undefined, present: Category | undefined): Map<string, Category | undefined> {
  let then = present;
  return new Map(
    lines.map((l) => {
      const id = l.body?.['category'];
      if (typeof id !== 'string') return [l.event, then];
      if (l.verdict === 'accepted') then = find(id);
      return [l.event, find(id)];
    }),
  );
}

/** Whether the person set out for the incident before it was last corrected. */
export function correctedSinceAnswer(i: Shown, person: string | undefined): boolean {
  const answer = i.mine?.step ? i.mine : i.answers?.find((a) => a.person === person);
  const coming = answer?.step === 'accepted' || answer?.step === 'en_route' || answer?.step === 'on_scene';
  return coming && Date.parse(i.corrected_at ?? '') > Date.parse(answer.at ?? '');
}
