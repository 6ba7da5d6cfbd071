<script lang="ts">
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';
  import type { Registry } from '../registry.svelte';
  import { reveal } from '../reveal';

  // The result of the last change: in force, waiting for the record, or blocked by stations with an older version.
  const { registry }: { registry: Registry } = $props();
  const o = $derived(registry.outcome);
  const names = $derived(o.state === 'older' ? o.stations.map((s) => registry.stationName(s)).join('、') : '');
</script>

<div aria-live="polite">
  {#if o.state === 'sending'}
    <p class="bar">{say('admin.sending')}</p>
  {:else if o.state === 'waiting'}
    <p class="bar wait">{say('admin.waiting')}</p>
  {:else if o.state === 'done'}
    <p class="bar done">{say('admin.done')}</p>
  {:else if o.state === 'older'}
    <div class="bar wait" {@attach reveal}>
      <p><strong>{say('admin.older', { stations: names })}</strong></p>
      <p>{say('admin.older.do')}</p>
      <button type="button" onclick={() => void registry.passOver(o.stations)}>{say('admin.older.over')}</button>
    </div>
  {:else if o.state === 'refused'}
    <p class="bar wait" role="alert" {@attach reveal}>{say('admin.refused', { why: reasonOf(o.error) })}</p>
  {/if}
</div>

<style>
  .bar {
    margin-bottom: 12px;
    scroll-margin: 12px;
    padding: 10px 14px;
    border-radius: 12px;
    background: var(--panel);
  }
  .wait {
    background: var(--stale-ground);
    color: var(--stale-ink);
  }
  button {
    margin-top: 8px;
  }
</style>
