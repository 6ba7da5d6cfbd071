<script lang="ts">
  import { say } from '../../words/words.svelte';
  import type { Where } from './where.svelte';

  // The place of the report: one line, and its correction on request.
  const { where, readers }: { where: Where; readers: string } = $props();
  // svelte-ignore state_referenced_locally
  let open = $state(Boolean(where.own || where.words));

  const stands = $derived(where.place?.words ?? say(where.own ? 'report.position.on' : 'report.station'));

  function correct(): void {
    if (open) where.reset();
    open = !open;
  }
</script>

<div class="where">
  <p>{say('kiosk.confirm.where')}：<strong>{stands}</strong> <small class="quiet">{readers}</small></p>
  <button type="button" aria-expanded={open} onclick={correct}>{say(open ? 'report.asbefore' : 'report.elsewhere')}</button>
</div>
{#if open}
  <label>{say('report.where')}<input bind:value={where.words} maxlength="200" autocomplete="off" /></label>
  {#if where.own}
    <p class="fine" role="status">{say('report.position.used', { n: where.own.radius ?? 0 })}</p>
  {:else if where.locates}
    <button type="button" disabled={where.asking} onclick={() => where.locate()}>{say(where.asking ? 'report.position.asking' : 'report.position')}</button>
    {#if where.failed}<p role="alert">{say('report.position.none')}</p>{/if}
  {/if}
{/if}

<style>
  .where {
    display: flex;
    align-items: center;
    gap: 12px;
  }
  .where p {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .where button {
    flex: none;
  }
  .fine {
    color: var(--fine);
    font-weight: 700;
  }
</style>
