<script lang="ts">
  import { Problem } from '../../../lib/api/client';
  import { reasonOf } from '../../../words/reason';
  import { chosen, say } from '../../../words/words.svelte';
  import type { Outcome } from './mapchange.svelte';

  // The progress of a base map change. A refusal shows the station's own words with what to do.
  const { outcome: o }: { outcome: Outcome } = $props();
  const problem = $derived(o.state === 'refused' && o.error instanceof Problem ? o.error.body : undefined);
  const todo = $derived(chosen.language === 'en' ? problem?.do : '');
  const percent = $derived(o.state === 'sending' ? Math.floor(o.share * 100) : 100);
</script>

<div aria-live="polite">
  {#if o.state === 'sending' || o.state === 'working'}
    <label>
      {o.state === 'sending' ? say('basemap.sending', { n: percent }) : say('basemap.working')}
      <progress max="100" value={o.state === 'sending' ? percent : undefined}></progress>
    </label>
  {:else if o.state === 'refused'}
    <div class="notice" role="alert">
      <p><strong>{say('basemap.refused')}</strong></p>
      <p>{reasonOf(o.error)}</p>
      {#if problem?.preview}<p>{say('basemap.again')}</p>{:else if todo}<p>{todo}</p>{/if}
    </div>
  {:else if o.state !== 'none'}
    <p class={{ done: o.state !== 'waiting' }}>{say(`basemap.${o.state}`)}</p>
  {/if}
</div>

<style>
  progress {
    display: block;
    width: 100%;
    height: 10px;
    margin-top: 6px;
    accent-color: var(--act);
  }
</style>
