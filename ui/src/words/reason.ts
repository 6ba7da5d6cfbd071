import { whyWords } from './phrases';
import { chosen, say } from './words.svelte';
import { Problem, Unreachable } from '../lib/api/client';

/** Why a request failed, in the screen's language. */
export function reasonOf(e: unknown): string {
  if (e instanceof Problem && e.body.zh) return chosen.language === 'zh' ? e.body.zh : e.message;
  if (e instanceof Problem) return whyWords(e.body.code, say('why.other', { said: e.message }));
  if (e instanceof Unreachable) return say('door.unreachable');
  return e instanceof Error ? e.message : String(e);
}
