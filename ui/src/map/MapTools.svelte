<script lang="ts">
  import { distanceWords } from '../words/phrases';
  import { say } from '../words/words.svelte';

  // The north arrow, the scale and the buttons over a map.
  const { pixelsPerMetre, zoom, all, outside }: {
    pixelsPerMetre: number;
    zoom: ((by: 1 | -1) => void) | undefined;
    /** Shows everything that the map is about. */
    all: (() => void) | undefined;
    /** How many alarms lie outside the view. */
    outside: number;
  } = $props();

  /** The longest round distance that fits into 110 px. */
  const metres = $derived([50_000, 20_000, 10_000, 5000, 2000, 1000, 500, 200, 100, 50].find((m) => m * pixelsPerMetre <= 110) ?? 20);
</script>

<div class="north" aria-hidden="true">
  <svg viewBox="0 0 20 28"><path d="M10 1 17 22l-7-5-7 5z" /></svg>{say('map.north')}
</div>
{#if pixelsPerMetre}<div class="scale" style:width="{metres * pixelsPerMetre}px">{distanceWords(metres)}</div>{/if}
{#if all}
  <div class="tools">
    {#if outside}<button type="button" class="outside" onclick={all}>{say('map.outside', { n: outside })}</button>{/if}
    <button type="button" class="icon" aria-label={say('map.fit')} title={say('map.fit')} onclick={all}>
      <svg viewBox="0 0 20 20" aria-hidden="true"><path d="M3 8V3h5M12 3h5v5M17 12v5h-5M8 17H3v-5" /></svg>
    </button>
  </div>
{/if}
{#if zoom}
  <div class={['zoom', { second: all }]}>
    <button type="button" class="icon" aria-label="+" onclick={() => zoom(1)}>＋</button>
    <button type="button" class="icon" aria-label="−" onclick={() => zoom(-1)}>－</button>
  </div>
{/if}

<style>
  .north,
  .tools,
  .zoom {
    position: absolute;
    top: 10px;
    z-index: 500;
    display: flex;
  }
  .north {
    left: 12px;
    flex-direction: column;
    align-items: center;
    color: var(--map-ink);
    pointer-events: none;
  }
  .scale {
    position: absolute;
    bottom: 10px;
    left: 12px;
    z-index: 500;
    border-bottom: 2px solid;
    color: var(--map-ink);
    white-space: nowrap;
    pointer-events: none;
  }
  .north svg {
    width: 16px;
    height: 22px;
    fill: currentColor;
  }
  .tools,
  .zoom {
    right: 10px;
    gap: 6px;
  }
  .zoom {
    flex-direction: column;
  }
  .second {
    top: 60px;
  }
  /* With a mouse they appear when it comes. */
  @media (hover: hover) {
    :global(section:not(:hover)) > .second:not(:focus-within) {
      opacity: 0;
    }
  }
  .icon {
    display: grid;
    place-items: center;
    padding: 0;
  }
  .icon svg {
    width: 18px;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
  }
  .outside {
    padding: 4px 12px;
    font-weight: 400;
  }
</style>
