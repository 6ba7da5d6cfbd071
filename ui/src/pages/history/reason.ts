import { Problem, Unreachable } from '../../lib/api/client';
import { reasonOf } from '../../words/reason';
import { say } from '../../words/words.svelte';

/** Why a request failed, in the screen's language. */
export function reason(e: unknown): string {
  if (e instanceof Problem) {
    // Reading history needs other roles than acting on incidents.
    return e.body.code === 'forbidden' ? say('history.forbidden') : reasonOf(e);
  }
  return e instanceof Unreachable ? say('history.unreachable') : reasonOf(e);
}
