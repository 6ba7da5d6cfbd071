<script lang="ts">
  import type { Text } from '../../../lib/api/api';
  import { chosen, say, type Key } from '../../../words/words.svelte';
  import Losses from '../Losses.svelte';
  import type { Checked, TerritoryChange } from './territorychange.svelte';

  // Says what is wrong with a file of areas and what it would change, and saves it once that is accepted.
  const { change, checked }: { change: TerritoryChange; checked: Checked } = $props();

  const preview = $derived(checked.preview);
  const doubtful = $derived(preview.warnings.length + checked.losses.length > 0);
  let accepted = $state(false);
</script>

{#snippet list(title: Key, lines: Text[], notice: boolean)}
  {#if lines.length}
    <section class={{ notice }} aria-label={say(title)}>
      <strong>{say(title)}</strong>
      <ul>
        {#each lines as line, k (k)}<li>{line[chosen.language]}</li>{/each}
      </ul>
    </section>
  {/if}
{/snippet}

{@render list('areas.mistakes', preview.mistakes.map((m) => m.text), true)}
{#if preview.fits}
  {const datum = $derived(preview.fits)}
  <button type="button" class="act" disabled={change.busy} onclick={() => change.choose({ datum })}>{say('areas.convert', { datum: say(`basemap.datum.${datum}`) })}</button>
{/if}
{@render list('areas.warnings', preview.warnings.map((w) => w.text), true)}
{#if preview.choices.mode === 'replace' && preview.warnings.some((w) => w.kind === 'vanishing')}
  <button type="button" class="act" disabled={change.busy} onclick={() => change.choose({ mode: 'add' })}>{say('areas.keep')}</button>
{/if}
<Losses losses={checked.losses} />
{#if preview.text && !preview.changes.length}
  <p>{say('areas.same')}</p>
{:else if preview.text}
  {@render list('areas.changes', [...preview.changes, ...preview.notes], false)}
  {#if doubtful}<label class="choice"><input type="checkbox" bind:checked={accepted} /> {say('areas.accept')}</label>{/if}
  <button type="button" class="act" disabled={change.busy || (doubtful && !accepted)} onclick={() => change.save()}>{say('areas.save')}</button>
{/if}

<style>
  li {
    margin-top: 6px;
  }
</style>
