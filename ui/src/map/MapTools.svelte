<script lang="ts">
  import { say } from '../words/words.svelte';

  // The north arrow and the buttons over a map.
  const { zoom, all, picking, outside }: {
    zoom: (by: 1 | -1) => void;
    /** Shows everything that the map is about. */
    all: () => void;
    /** The map is small: the buttons leave more of it free. */
    picking: boolean;
    /** How many alarms lie outside the view. */
    outside: number;
  } = $props();
</script>

<div class="north" aria-hidden="true">
  <svg viewBox="0 0 20 28"><path d="M10 1 17 22l-7-5-7 5z" /></svg>{say('map.north')}
</div>
<div class="tools" class:picking>
  <button type="button" aria-label="+" onclick={() => zoom(1)}>＋</button>
  <button type="button" aria-label="−" onclick={() => zoom(-1)}>－</button>
  {#if !picking}<button type="button" onclick={all}>{say('map.fit')}</button>{/if}
</div>
{#if outside}<button type="button" class="outside" onclick={all}>{say('map.outside', { n: outside })}</button>{/if}

<style>
  .north {
    position: absolute;
    top: 8px;
    left: 10px;
    z-index: 500;
    display: flex;
    flex-direction: column;
    align-items: center;
    font-size: 13px;
    font-weight: 700;
    pointer-events: none;
  }
  .north svg {
    width: 18px;
    height: 26px;
    fill: var(--ink);
  }
  .tools {
    position: absolute;
    top: 8px;
    right: 8px;
    z-index: 500;
    display: flex;
    gap: 6px;
  }
  .picking {
    flex-direction: column;
  }
  .tools button {
    padding: 4px 10px;
    font-weight: 700;
  }
  .outside {
    position: absolute;
    top: 58px;
    right: 8px;
    z-index: 500;
    background: var(--panel);
    box-shadow: var(--lift);
    color: var(--ink);
  }
</style>
