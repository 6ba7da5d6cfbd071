import type { Shown, Support } from '../../lib/api/api';
import { openCalls } from '../../lib/desk/support';
import { isClosed } from '../../lib/incident/closed';
import { findsOf } from '../../lib/talk/endrequests';

/** Something that waits for the desk's answer, and takes the place of the ordinary next step. */
export type Question = { id: 'held' | 'end' | 'reopen'; call?: undefined } | { id: string; call: Support };

export const isSaidFound = (i: Shown): boolean => findsOf(i).length > 0 || i.cancel_reason === 'found';

/** The most urgent first. What a restore holds calls nobody, so that comes before a call for support. */
export function questionsOf(i: Shown, now: number): Question[] {
  const calls = openCalls(i, now).map((call) => ({ id: call.event, call }));
  return [
    ...(i.held ? [{ id: 'held' as const }] : []),
    ...calls.filter((q) => !q.call.responders?.length),
    ...(!isClosed(i) && (isSaidFound(i) || i.cancel_asked) ? [{ id: 'end' as const }] : []),
    ...calls.filter((q) => q.call.responders?.length),
    ...(i.reopen_asked ? [{ id: 'reopen' as const }] : []),
  ];
}
