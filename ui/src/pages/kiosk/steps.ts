import type { RaiseBody } from '../../lib/api/api';

/** A question of the receipt. Those of the category are named by their id in the rules. */
export type Step = 'where' | 'seen' | 'heading' | 'travel' | `ask.${string}` | 'words' | 'phone';

export const stepOf = (question: string): Step => `ask.${question}`;

/** The questions that the form of a report has answered. */
export const answeredBy = (body: Partial<RaiseBody>): Step[] => [...Object.keys(body.answers ?? {}).map(stepOf), ...(body.note ? ['words' as const] : [])];
