<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { say } from '../words/words.svelte';

  // A modal dialog. The oldest browsers lack the dialog element, so focus is managed here.
  const {
    title,
    close,
    wide = false,
    children,
  }: { title: string; close: () => void; wide?: boolean; children: Snippet } = $props();

  const id = `dialog-${Math.random().toString(36).slice(2)}`;
  let box: HTMLElement;

  const inside = (): HTMLElement[] =>
    Array.from(box.querySelectorAll<HTMLElement>('button, input, select, textarea, a[href]')).filter(
      (e) => !e.hasAttribute('disabled'),
    );

  onMount(() => {
    const before = document.activeElement as HTMLElement | null;
    const first = box.querySelector<HTMLElement>('[data-first]') ?? inside()[1] ?? inside()[0];
    first?.focus();
    return () => before?.focus();
  });

  /** The focused element may have been removed; then the dialog itself receives no keys. */
  function astray(e: KeyboardEvent): void {
    if (document.activeElement !== document.body) return;
    if (e.key === 'Escape') return close();
    if (e.key === 'Tab') {
      e.preventDefault();
      inside()[0]?.focus();
    }
  }

  function keydown(e: KeyboardEvent): void {
    e.stopPropagation();
    if (e.key === 'Escape') return close();
    if (e.key !== 'Tab') return;
    const all = inside();
    const first = all[0];
    const last = all[all.length - 1];
    if (e.shiftKey && document.activeElement === first) {
      e.preventDefault();
      last?.focus();
    } else if (!e.shiftKey && document.activeElement === last) {
      e.preventDefault();
      first?.focus();
    }
  }
</script>

<svelte:window onkeydown={astray} />

<div class="shade">
  <div bind:this={box} class={['box', { wide }]} role="dialog" aria-modal="true" aria-labelledby={id} tabindex="-1" onkeydown={keydown}>
    <div class="head">
      <h2 {id}>{title}</h2>
      <button type="button" class="plain" aria-label={say('app.close')} onclick={close}>✕</button>
    </div>
    {@render children()}
  </div>
</div>

<style>
  .shade {
    position: fixed;
    top: var(--above, 0); /* the part of the screen that stays visible above dialogs */
    right: 0;
    bottom: 0;
    left: 0;
    z-index: 2000;
    display: flex;
    align-items: center;
    justify-content: center;
    padding: 12px;
    background: var(--shade);
  }
  .box {
    width: 100%;
    max-width: 560px;
    max-height: 100%;
    overflow: auto;
    padding: 16px 20px 20px;
    border-radius: 18px;
    background: var(--ground);
    box-shadow: var(--lift);
  }
  .wide {
    max-width: 1060px;
  }
  /* On a phone it rises from the foot, where the thumb is. */
  @media screen and (max-width: 480px) {
    .shade {
      align-items: flex-end;
      padding: 12px 0 0;
    }
    .box {
      padding: 12px 14px 16px;
      border-radius: 22px 22px 0 0;
    }
  }
  @media print {
    .shade {
      position: static;
      display: block;
      padding: 0;
      background: none;
    }
    .box {
      max-width: none;
      overflow: visible;
      border: 0;
      box-shadow: none;
    }
    .head button {
      display: none;
    }
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    margin-bottom: 12px;
  }
  h2 {
    font-size: 1.2em;
  }
</style>
