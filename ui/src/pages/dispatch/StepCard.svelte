<script lang="ts">
  import type { Snippet } from 'svelte';
  import Written from '../../parts/Written.svelte';

  // The frame of the next step: what it is about, and a row of buttons. Without a title it is only the buttons.
  const { label, title = '', urgent = false, beside, children, buttons }: {
    label: string;
    title?: string;
    urgent?: boolean;
    /** Stands at the end of the title's line. */
    beside?: Snippet;
    children?: Snippet;
    buttons: Snippet;
  } = $props();
</script>

<section class={{ titled: title, urgent }} aria-label={label}>
  {#if title}<p class="title"><strong><Written text={title} /></strong> {@render beside?.()}</p>{/if}
  {@render children?.()}
  <div class="buttons">{@render buttons()}</div>
</section>

<style>
  section {
    flex: none;
    margin-bottom: 10px;
    font-size: 14px;
    overflow-wrap: anywhere;
  }
  .titled {
    padding: 9px 12px 12px;
    border-radius: 16px;
    background: var(--honey-soft);
  }
  .title {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 8px;
    font-size: 15px;
  }
  .title > strong {
    font-size: 17px;
  }
  .urgent {
    background: var(--g1-soft);
  }
  .urgent .title {
    color: var(--g1);
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 8px;
    font-size: 15px;
  }
  .buttons:not(:first-child) {
    margin-top: 8px;
  }
  .buttons > :global(button) {
    flex: 1 1 auto;
    padding: 4px 10px;
    border-radius: 12px;
  }
  .buttons > :global(.plain) {
    flex: none;
  }
  .titled .buttons > :global(.plain) {
    color: var(--ink);
  }
  .buttons :global(kbd) {
    margin-left: 2px;
    font-size: 14px;
    font-weight: 400;
  }
</style>
