<script lang="ts">
  import { onMount } from 'svelte';
  import type { ListPreview } from '../../../lib/api/api';
  import { chosen, say } from '../../../words/words.svelte';
  import ListRows from './ListRows.svelte';
  import type { Run } from './openlist.svelte';

  // The progress of an import, and how it ended.
  const { run, preview, kind, check }: { run: Run; preview: ListPreview; kind: string; check: () => void } = $props();

  let box: HTMLElement;
  const { state: stage, done, total, pending = 0 } = $derived(run);
  const { added, changed, same } = $derived(preview.counts);
  const whole = $derived(stage === 'finished' && !pending);
  const left = $derived(preview.rows.filter((r) => r.outcome === 'wrong' || r.outcome === 'skipped'));
  const headline = $derived(
    {
      applying: say('list.applying'),
      finished: say(pending ? 'list.finished.pending' : 'list.finished', { added, changed }),
      failed: say(pending ? 'list.failed.pending' : done ? 'list.failed' : 'list.failed.all', { done: done - pending, pending, left: total - done }),
      cut: say('list.cut', { done: done - pending, total }),
    }[stage],
  );

  onMount(() => box.focus()); // the button that had the focus is gone
</script>

<div bind:this={box} class="card pane" tabindex="-1">
  <div role="status"><h2 class={{ whole, notice: !whole && stage !== 'applying' }}>{headline}</h2></div>
  {#if stage === 'applying'}
    <progress aria-label={say('list.applying')} max={Math.max(1, total)} value={done || undefined}></progress>
    <p class="figures">{say('list.progress', { done, total })} <span class="quiet">{run.said?.[chosen.language]}</span></p>
  {:else}
    {#if run.failed}<p>{run.failed[chosen.language]}</p>{/if}
    {#each run.notes as note, k (k)}<p class="notice">{note[chosen.language]}</p>{/each}
    {#if pending}<p>{say('list.pending', { n: pending })}</p>{/if}
    {#if stage !== 'finished'}<p>{say(pending ? 'list.resume.later' : 'list.resume')}</p>{/if}
    {#if !whole}<button type="button" class={{ act: !pending }} onclick={check}>{say('list.check')}</button>{/if}
    {#if stage === 'finished' && same}<p>{say('list.finished.same', { n: same })}</p>{/if}
    {#if stage === 'finished' && left.length}
      <p>{say('list.finished.left', { n: left.length })}</p>
      <ListRows rows={left} {kind} />
    {/if}
  {/if}
</div>

<style>
  .card {
    gap: 12px;
    outline: none;
  }
  h2 {
    font-size: 1.1em;
  }
  .whole {
    color: var(--fine);
  }
  progress {
    width: 100%;
    height: 20px;
    accent-color: var(--act);
  }
  button {
    justify-self: start;
    min-width: min(180px, 100%);
  }
</style>
