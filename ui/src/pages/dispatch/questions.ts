import type { Conclusion, Shown, Support } from '../../lib/api/api';
import { openCalls } from '../../lib/desk/support';
import { isClosed } from '../../lib/incident/closed';
import { findsOf } from '../../lib/talk/endrequests';
import { openConclusions } from './conclusions';

/** Something that waits for the desk's answer, and takes the place of the ordinary next step. */
export interface Question {
  /** held, end or reopen, unless it is about a call or a conclusion. */
  id: string;
  call?: Support;
  conclusion?: Conclusion;
}

export const isSaidFound = (i: Shown): boolean => findsOf(i).length > 0 || i.cancel_reason === 'found';

/** The most urgent first. What a restore holds calls nobody, so that comes before a call for support. */
export function questionsOf(i: Shown, now: number): Question[] {
  const calls = openCalls(i, now).map((call) => ({ id: call.event, call }));
  return [
    ...(i.held ? [{ id: 'held' as const }] : []),
    ...calls.filter((q) => !q.call.responders?.length),
    ...(!isClosed(i) && (isSaidFound(i) || i.cancel_asked) ? [{ id: 'end' as const }] : []),
    ...openConclusions(i, now).map((conclusion) => ({ id: `${conclusion.upon}/${conclusion.question}`, conclusion })),
    ...calls.filter((q) => q.call.responders?.length),
    ...(i.reopen_asked ? [{ id: 'reopen' as const }] : []),
  ];
}
