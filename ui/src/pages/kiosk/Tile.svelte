<script lang="ts">
  import CategoryIcon from '../../parts/CategoryIcon.svelte';
  import type { Button } from './doors';
  import type { Visit } from './visit.svelte';

  // A large button for what has happened, with a drawing in the colour of its grade.
  const { button: b, visit, small = false }: { button: Button; visit: Visit; small?: boolean } = $props();
</script>

<button type="button" class="tile" class:small onclick={() => visit.go(b.to)}>
  <span class="drawing" class:g1={b.grade === 1} class:g2={b.grade === 2}><CategoryIcon id={b.id} /></span>
  <span class="name">
    <strong>{b.title}</strong>
    {#if b.hint}<span class="quiet unsaid">{b.hint}</span>{/if}
  </span>
</button>

<style>
  .tile {
    flex: 1;
    display: flex;
    align-items: center;
    justify-content: flex-start;
    gap: 16px;
    min-width: 0;
    padding: 8px 16px;
    text-align: left;
  }
  .drawing {
    display: grid;
    place-items: center;
    flex: none;
    width: 3em;
    height: 3em;
    border-radius: 0.9em;
    background: var(--chosen);
    color: var(--g3);
    font-size: 22px;
  }
  .g1 {
    background: var(--g1-soft);
    color: var(--g1);
  }
  .g2 {
    background: var(--g2-soft);
    color: var(--g2);
  }
  .name {
    display: grid;
    min-width: 0;
    line-height: 1.25;
  }
  strong {
    font-size: 1.875rem;
  }
  .quiet {
    font-size: 1rem;
    font-weight: 400;
    word-break: keep-all;
    overflow-wrap: anywhere;
  }
  .small .drawing {
    font-size: 16px;
  }
  .small strong {
    font-size: 1.3125rem;
  }
  @media (orientation: portrait) {
    .tile:not(.small) {
      flex-direction: column;
      justify-content: center;
      gap: 6px;
      text-align: center;
    }
  }
  @media (max-width: 600px) {
    .tile {
      gap: 12px;
      padding: 8px 12px;
    }
    strong {
      font-size: 1.3125rem;
    }
    .small strong {
      font-size: 1.125rem;
    }
    .quiet {
      font-size: 0.8125rem;
    }
    .drawing {
      font-size: 15px;
    }
  }
</style>
