import { Problem, Unreachable } from '../../lib/api/client';
import { whyWords } from '../../words/phrases';
import { say } from '../../words/words.svelte';

/** Why a request failed, in the screen's language. */
export function reason(e: unknown): string {
  if (e instanceof Problem) {
    // Reading history needs other roles than acting on incidents.
    return e.body.code === 'forbidden' ? say('history.forbidden') : whyWords(e.body.code, e.message);
  }
  if (e instanceof Unreachable) return say('history.unreachable');
  return e instanceof Error ? e.message : String(e);
}
