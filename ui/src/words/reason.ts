import { refusalWords } from './phrases';
import { say } from './words.svelte';
import { Problem, Unreachable } from '../lib/api/client';

/** Why a request failed, in the screen's language. */
export function reasonOf(e: unknown): string {
  if (e instanceof Problem) return refusalWords({ ...e.body, detail: e.message });
  if (e instanceof Unreachable) return say('door.unreachable');
  return e instanceof Error ? e.message : String(e);
}
