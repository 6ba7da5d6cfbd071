<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { say } from '../../words/words.svelte';
  import ReadAloud from './ReadAloud.svelte';

  // A page of the kiosk. It is not modal, so that the panic button stays usable.
  const { title, close, children }: { title: string; close: () => void; children: Snippet } = $props();

  const id = `sheet-${Math.random().toString(36).slice(2)}`;
  let heading: HTMLElement;

  // Focus the heading, not the first button: a key still held from the previous page would press it.
  onMount(() => heading.focus({ preventScroll: true }));

  function keydown(e: KeyboardEvent): void {
    if (e.key === 'Escape' && !e.defaultPrevented) close();
  }
</script>

<svelte:window onkeydown={keydown} />

<div class="card sheet" role="dialog" aria-labelledby={id}>
  <header>
    <button type="button" class="unsaid" onclick={close}>‹ {say('app.back')}</button>
    <h2 {id} bind:this={heading} tabindex="-1">{title}</h2>
    <ReadAloud />
  </header>
  {@render children()}
</div>

<style>
  .sheet {
    flex: 1 0 auto;
    display: flex;
    flex-direction: column;
    gap: 18px;
    padding: 24px 28px 28px;
  }
  header {
    display: flex;
    align-items: center;
    gap: 18px;
  }
  header button {
    flex: none;
  }
  h2 {
    flex: 1;
    min-width: 0;
    font-size: 1.75rem;
    line-height: 1.3;
  }
  h2:focus-visible {
    outline: none;
  }
  @media (max-width: 600px) {
    .sheet {
      padding: 14px;
    }
    h2 {
      font-size: 1.25rem;
    }
  }
</style>
