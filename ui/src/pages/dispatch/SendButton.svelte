<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Candidate } from '../../lib/api/api';
  import { isGood } from '../../lib/geo/fix';
  import { clock } from '../../lib/time/clock.svelte';
  import { roleName } from '../../words/roles.svelte';
  import { say } from '../../words/words.svelte';
  import { keyOf } from './commands';
  import { isPolice } from './runcard';

  // Sends the best of those who are ready with one touch.
  const { ready, next, send, children }: {
    ready: Candidate[];
    /** It is the next step. */
    next: boolean;
    send: (p: Candidate[]) => void;
    /** Stands in its place while nobody is ready. */
    children: Snippet;
  } = $props();

  /** After a click the button stays disabled for so many ms, so that a double click does not send the next person. */
  const settleFor = 2000;

  let held = $state<string>();
  let sent = $state<Candidate>();
  /** While the pointer is over the button, its person does not change, as long as they can be sent. */
  const best = $derived(ready.find((p) => p.person === held) ?? ready[0]);
  const fix = $derived(best?.seen ? { at: best.seen, accuracy: best.accuracy, by_hand: best.by_hand } : undefined);

  function press(e: MouseEvent): void {
    // The second click may have been meant for the button that stood here before.
    if (!best || sent || e.detail > 1) return;
    sent = best;
    held = undefined; // the button is replaced, so the pointer never leaves it
    send([sent]);
    setTimeout(() => (sent = undefined), settleFor);
  }
</script>

{#if sent}
  <button type="button" disabled>✓ {say('desk.send.sent', { who: sent.name })}</button>
{:else if best}
  <button type="button" class={{ act: next }} onclick={press} onpointerenter={() => (held = best.person)} onpointerleave={() => (held = undefined)}>
    {say('desk.send.as', { role: roleName(best.roles.find(isPolice) ?? best.roles[0] ?? 'volunteer'), who: best.name })}
    {#if isGood(fix, clock.now) && best.minutes !== undefined}<span>{say('desk.send.arrives', { n: Math.max(1, best.minutes) })}</span>{/if}
    {#if best === ready[0]}<kbd>{keyOf('send')}</kbd>{/if}
  </button>
{:else}
  {@render children()}
{/if}

<style>
  button {
    font-size: 16px;
  }
  span {
    margin-left: 4px;
    font-weight: 400;
  }
</style>
