import { Aloud } from '../../lib/sound/aloud.svelte';

/** The kiosk's large mode for people with poor eyesight: larger type, fewer choices, and reading aloud. */
class Ease {
  large = $state(false);
  readonly aloud = new Aloud();
}

export const ease = new Ease();
