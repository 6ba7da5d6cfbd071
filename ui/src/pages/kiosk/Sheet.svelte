<script lang="ts">
  import type { Snippet } from 'svelte';
  import { say } from '../../words/words.svelte';
  import ReadAloud from './ReadAloud.svelte';

  // A page of the kiosk: its head and its form's button stay, and the rest scrolls. It is not modal, so that the panic button stays usable.
  const { title, close, children }: { title: string; close: () => void; children: Snippet } = $props();

  const id = $props.id();
  let heading: HTMLElement;
  let body: HTMLElement;
  const step = $derived(title);

  // Focus the heading, not the first button: a key still held from the previous page would press it.
  $effect(() => {
    void step;
    heading.focus({ preventScroll: true });
    body.scrollTop = 0;
  });

  function keydown(e: KeyboardEvent): void {
    if (e.key === 'Escape' && !e.defaultPrevented) close();
  }
</script>

<svelte:window onkeydown={keydown} />

<div class="card sheet" role="dialog" aria-labelledby={id}>
  <div class="head">
    <button type="button" class="unsaid" onclick={close}>‹ {say('app.back')}</button>
    <h2 {id} bind:this={heading} tabindex="-1">{title}</h2>
    <ReadAloud />
  </div>
  <!-- A text without controls is scrolled by keys. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="body" bind:this={body} tabindex="0">{@render children()}</div>
</div>

<style>
  .sheet {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
    padding-bottom: var(--gap, 8px);
  }
  .head {
    display: flex;
    align-items: center;
    gap: var(--gap, 8px);
    padding: var(--gap, 8px) var(--gap, 8px) 4px;
  }
  .head button {
    flex: none;
    padding: 0 0.5em;
  }
  h2 {
    flex: 1;
    min-width: 0;
    font-size: var(--subtitle, 19px);
    line-height: 1.2;
  }
  h2:focus-visible {
    outline: none;
  }
  .body,
  .body > :global(form) {
    display: flex;
    flex-direction: column;
    gap: var(--gap, 8px);
  }
  .body {
    flex: 1;
    min-height: 0;
    padding: 8px var(--gap, 8px) 0;
    overflow-y: auto;
    outline-offset: -3px;
    scroll-padding-bottom: var(--big, 52px);
  }
  .body > :global(*) {
    flex-shrink: 0;
  }
  .body > :global(form) {
    flex-grow: 1;
  }
  /* At the foot, where the thumb is, however long or short the form. */
  .body > :global(form > button.act) {
    position: sticky;
    bottom: 0;
    z-index: 1;
    margin-top: auto;
    min-height: var(--big, 52px);
    box-shadow: 0 4px 0 8px var(--panel);
    font-size: var(--door, 21px);
  }
</style>
