<script lang="ts">
  import type { Rest } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { awayEnd, restingWords } from '../../lib/county/rest';
  import { say } from '../../words/words.svelte';
  import Trouble from '../../parts/Trouble.svelte';

  // The duty switch silences only the page. This line says when the telephone does otherwise than one would think.
  const { desk }: { desk: Desk } = $props();

  /** One touch rests for the time between two shifts, by day or by night. */
  const hours = 12;

  const bell = $derived(desk.bell);
  let trouble = $state('');

  async function restUntil(end?: number): Promise<void> {
    const rest: Rest = { ...bell.view?.rest };
    if (end) rest.away_until = new Date(end).toISOString();
    else delete rest.away_until;
    trouble = '';
    if (!(await bell.setRest(rest))) trouble = bell.trouble;
  }
</script>

{#if bell.view && bell.reachable && (bell.view.resting || !desk.own.duty)}
  {const { rest, resting } = $derived(bell.view)}
  {const away = $derived(awayEnd(rest, clock.now))}
  <div>
    <p role="status">{resting ? restingWords(resting, rest, clock.now) : say(away ? 'rest.now.shift' : 'rest.still')}</p>
    {#if away}
      <button type="button" disabled={bell.busy} onclick={() => restUntil()}>{say('rest.end')}</button>
    {:else if !desk.own.duty}
      <button type="button" disabled={bell.busy} onclick={() => restUntil(clock.now + hours * 3_600_000)}>{say('rest.take', { n: hours })}</button>
    {/if}
  </div>
  <Trouble said={trouble} />
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 10px;
    margin: 6px 0;
    padding: 4px 4px 4px 12px;
    border-radius: 14px;
    background: var(--honey-soft);
    line-height: 1.3;
  }
  p {
    flex: 1 1 8em;
    padding: 4px 0;
  }
  button {
    background: var(--panel);
  }
</style>
