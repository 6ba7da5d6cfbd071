<script lang="ts">
  import Audit from '../../../audit/Audit.svelte';
  import type { CountyChange, CountyChanges } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { poll } from '../../../lib/time/poll';
  import { say } from '../../../words/words.svelte';
  import type { Registry } from '../registry.svelte';
  import UndoDialog from './UndoDialog.svelte';

  // The audit, in which an admin can also take a change back.
  const { client, registry, readOnly = false }: { client: Client; registry: Registry; readOnly?: boolean } = $props();

  /** How often the changes are read while a step back waits for the record, in ms. Not the whole audit: each search is logged. */
  const checkEvery = 1_000;

  let audit = $state<Audit>();
  let undoing = $state.raw<CountyChange>();
  let undone = $state.raw<CountyChange>();
  let waiting = $state(false);

  async function check(): Promise<void> {
    const { changes } = await client.get<CountyChanges>(`/v1/changes?subject=${undone?.subject}`);
    waiting = changes.some((c) => c.undo && c.index === undone?.index);
    if (!waiting) await Promise.all([audit?.ask(), registry.load()]); // other tabs show what the step has changed
  }
  $effect(() => (waiting ? poll(check, checkEvery) : undefined));
  // svelte-ignore state_referenced_locally
  const caughtUp = registry.caughtUp;
  // svelte-ignore state_referenced_locally
  registry.follow(() => registry.caughtUp > caughtUp && audit?.ask()); // the audit makes its first search by itself
</script>

<main>
  <div aria-live="polite">
    {#if undone}<p class={waiting ? 'notice' : 'done'}>{waiting ? say('admin.waiting') : say('changes.undo.done', { subject: say(`changes.of.${undone.subject}`) })}</p>{/if}
  </div>
  <Audit bind:this={audit} {client} stations={registry.stations}>
    {#snippet action(c)}
      {#if c.undo && !readOnly && c.index !== undone?.index}<button type="button" onclick={() => (undoing = c)}>{say('changes.undo')}</button>{/if}
    {/snippet}
  </Audit>
</main>
{#if undoing}
  <UndoDialog {client} change={undoing} done={() => ([undone, waiting] = [undoing, true])} close={() => ((undoing = undefined), waiting || void audit?.ask())} />
{/if}

<style>
  main {
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    padding: 12px 18px 24px;
  }
</style>
