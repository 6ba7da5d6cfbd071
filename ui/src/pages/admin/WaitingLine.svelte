<script lang="ts">
  import { onMount } from 'svelte';
  import type { WaitingChange, WaitingChanges } from '../../lib/api/api';
  import { Client } from '../../lib/api/client';
  import type { Session } from '../../lib/session/session.svelte';
  import { poll } from '../../lib/time/poll';
  import { chosen, say } from '../../words/words.svelte';
  import type { Registry } from './registry.svelte';

  // Names this station's changes that wait for the county's record, and has the lists read again when they are recorded.
  const { session, registry }: { session: Session; registry: Registry } = $props();

  /** How often the station is asked, and how soon after a failure, in ms. */
  const checkEvery = 3_000;
  const retryAfter = 15_000;
  /** How long a station may take to use what was just recorded, in ms. */
  const settle = 1_000;
  /** A shorter wait, in seconds, is usual and not shown. */
  const usualWait = 3;
  const maxNamed = 4;

  // Not the page's client, which would ask for the password again and again once the session has lapsed.
  const client = new Client(
    () => session.base,
    () => session.tokenFor(session.base),
  );
  let waiting = $state.raw<WaitingChange[]>([]);
  const late = $derived(waiting.filter((c) => c.seconds >= usualWait));
  const names = $derived(late.slice(0, maxNamed).map((c) => c.what[chosen.language]));

  const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

  async function check(): Promise<true> {
    const { changes } = await client.get<WaitingChanges>('/v1/changes/waiting');
    const still = new Set(changes.map((c) => c.event));
    const gone = (c: WaitingChange): boolean => !still.has(c.event);
    if (waiting.some(gone)) {
      await pause(settle);
      await registry.load();
      if (late.some(gone)) registry.caughtUp++;
    }
    waiting = changes;
    return true;
  }

  onMount(() => poll(check, (answered) => (answered ? checkEvery : retryAfter)));
</script>

<div aria-live="polite">
  {#if late.length}
    <p>{say(late.length > maxNamed ? 'changes.waiting.many' : 'changes.waiting', { n: late.length, what: names.join(say('list.comma')) })}</p>
  {/if}
</div>

<style>
  p {
    margin: 0 18px;
    padding: 4px 10px;
    border-radius: 8px;
    background: var(--stale-ground);
    color: var(--stale-ink);
    font-size: 0.9em;
  }
</style>
