import { whyWords } from '../words/phrases';
import { chosen, say } from '../words/words.svelte';
import { Problem, Unreachable } from './client';

/** Why a request failed, in the screen's language. */
export function reasonOf(e: unknown): string {
  if (e instanceof Problem && e.body.zh) return chosen.language === 'zh' ? e.body.zh : e.message;
  if (e instanceof Problem) return whyWords(e.body.code, say('why.other', { said: e.message }));
  if (e instanceof Unreachable) return say('door.unreachable');
  return e instanceof Error ? e.message : String(e);
}
