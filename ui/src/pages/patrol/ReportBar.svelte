<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { chosen, say } from '../../words/words.svelte';
  import { firstPage } from '../../lib/county/categories';
  import CategoryIcon from '../../parts/CategoryIcon.svelte';

  // What somebody outdoors reports most often is one touch away, everything else two.
  const { desk, report, deliver }: { desk: Desk; report: (category: string) => void; /** for departments: has a document delivered */ deliver?: (() => void) | undefined } = $props();
  const beside = $derived(deliver ? 2 : 3);
  const first = $derived(firstPage(desk.county.categories).slice(0, beside));
</script>

{#if first.length}
  <nav aria-label={say('phone.report')}>
    {#if deliver}<button type="button" class="deliver" onclick={deliver}><CategoryIcon id="assistance" /> {say('deliver.button')}</button>{/if}
    {#each first as c (c.id)}
      <button type="button" class="g{c.grade}" onclick={() => report(c.id)}><CategoryIcon id={c.id} /> {c.name[chosen.language]}</button>
    {/each}
    <button type="button" onclick={() => report('')}><CategoryIcon id="" /> {say('phone.report.more')}</button>
  </nav>
{/if}

<style>
  /* Bars above must not push it off the screen. */
  nav {
    position: sticky;
    bottom: 0;
    flex: none;
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: 6px;
    padding: 6px 10px 10px;
    background: var(--ground);
  }
  button {
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 2px;
    min-height: 64px;
    padding: 4px 2px;
    font-size: 13px;
    line-height: 1.2;
  }
  .deliver {
    font-weight: 700;
  }
  .g1 {
    background: var(--g1-soft);
    color: var(--g1);
  }
  .g2 {
    background: var(--g2-soft);
    color: var(--g2);
  }
</style>
