import { refusalWords } from './phrases';
import { say } from './words.svelte';
import { Problem, Unreachable } from '../lib/api/client';

/** An error whose message comes from the catalogue. */
export class Explained extends Error {}

/** Why something failed, in the screen's language. What a browser or a programmer says of an error is never shown. */
export function reasonOf(e: unknown): string {
  if (e instanceof Problem) return refusalWords({ ...e.body, detail: e.message });
  if (e instanceof Unreachable) return say('door.unreachable');
  return e instanceof Explained ? e.message : say('opening.fault');
}
