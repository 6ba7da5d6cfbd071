<script lang="ts">
  import { onMount } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import { clock, timeOf } from '../lib/time/clock.svelte';
  import type { County } from '../lib/county/county.svelte';
  import GradeMark from '../parts/GradeMark.svelte';
  import { categoryWords, placeWords } from '../words/phrases';
  import { say } from '../words/words.svelte';

  // The incidents of a merged mark, over the map.
  const { county, incidents, select, close }: { county: County; incidents: Shown[]; select: (id: string) => void; close: () => void } = $props();

  const title = $derived(say('map.here', { n: incidents.length }));
  const nameOf = (i: Shown): string => [i.drill ? say('app.drill') : '', categoryWords(county.category(i.category), i.category)].filter(Boolean).join(' ');

  let list: HTMLElement;
  onMount(() => list.querySelector('button')?.focus({ preventScroll: true }));

  /** The desk has shortcuts on these keys, too. */
  function keydown(e: KeyboardEvent): void {
    if (e.key === 'Escape' || e.key === 'Enter') e.stopPropagation();
    if (e.key === 'Escape') close();
  }
</script>

<section aria-label={title}>
  <div class="head">
    <strong>{title}</strong>
    <button type="button" class="plain" aria-label={say('app.close')} onclick={close} onkeydown={keydown}>✕</button>
  </div>
  <ul bind:this={list}>
    {#each incidents as i (i.id)}
      <li>
        <button type="button" class="plain" onclick={() => select(i.id)} onkeydown={keydown}>
          <GradeMark grade={i.grade} />
          <strong>{nameOf(i)}</strong>
          <span class="quiet where">{placeWords(i.place, county.gridName)}</span>
          <span class="quiet figures">{timeOf(i.raised_at, clock.now)}</span>
        </button>
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    position: absolute;
    right: 8px;
    bottom: 8px;
    left: 8px;
    z-index: 501; /* over the map's tools */
    display: flex;
    flex-direction: column;
    max-width: 420px;
    max-height: min(280px, calc(100% - 16px));
    border: 1px solid var(--line);
    border-radius: 14px;
    background: var(--panel);
    box-shadow: var(--lift);
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding-left: 12px;
  }
  ul {
    overflow: auto;
  }
  li button {
    display: flex;
    align-items: center;
    gap: 8px;
    width: 100%;
    padding: 4px 12px;
    color: var(--ink);
    font-weight: 400;
    text-align: left;
    white-space: nowrap;
    outline-offset: -3px;
  }
  .where {
    flex: 1;
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
