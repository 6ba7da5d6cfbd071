<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { say } from '../../words/words.svelte';

  // A form in the desk's side column. It is not modal: queue, map and header stay in use.
  const { title, close, children }: { title: string; close: () => void; children: Snippet } = $props();

  const id = $props.id();
  let box: HTMLElement;

  onMount(() => {
    const before = document.activeElement as HTMLElement | null;
    box.querySelector<HTMLElement>('[data-first]')?.focus();
    return () => {
      if (document.activeElement === document.body || box.contains(document.activeElement)) before?.focus({ preventScroll: true });
    };
  });

  function keydown(e: KeyboardEvent): void {
    e.stopPropagation();
    if (e.key === 'Escape') close();
  }
</script>

<div bind:this={box} class="panel" role="dialog" aria-labelledby={id} tabindex="-1" onkeydown={keydown}>
  <div class="head">
    <h2 {id}>{title}</h2>
    <button type="button" class="plain" aria-label={say('app.close')} onclick={close}>✕</button>
  </div>
  {@render children()}
</div>

<style>
  .panel {
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    padding: 6px 18px 0;
    scroll-padding-bottom: 80px; /* a focused field stays clear of the form's sticky buttons */
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    margin-right: -12px;
  }
  h2 {
    font-size: 17px;
  }
  @media (max-width: 1100px) {
    .panel {
      flex: none;
      max-height: 75vh;
    }
  }
</style>
