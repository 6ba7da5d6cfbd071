<script lang="ts">
  import type { Snippet } from 'svelte';

  // One answer of a dialog, which one touch sends. The fields of its form must be valid.
  const { label, hotkey, first = false, disabled = false, validates = true, choose, children }: {
    label: string;
    hotkey?: number | undefined;
    /** It is proposed, and has the focus when the dialog opens. */
    first?: boolean;
    disabled?: boolean;
    /** false: it only leads to another form. */
    validates?: boolean;
    choose: () => void;
    /** What follows from it. */
    children?: Snippet;
  } = $props();

  function press(e: MouseEvent & { currentTarget: HTMLButtonElement }): void {
    if (e.detail > 1) return; // the second click on the button that opened the dialog
    if (!validates || e.currentTarget.form?.reportValidity()) choose();
  }
</script>

<button type="button" class={{ act: first }} {disabled} data-first={first ? '' : undefined} aria-keyshortcuts={hotkey?.toString()} onclick={press}>
  <span class="words">{label} <small>{@render children?.()}</small></span>
  {#if hotkey}<kbd aria-hidden="true">{hotkey}</kbd>{/if}
</button>

<style>
  button {
    display: flex;
    align-items: center;
    gap: 10px;
    width: 100%;
    padding: 6px 14px;
    text-align: left;
  }
  .words {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 10px;
  }
  small,
  kbd {
    font-weight: 400;
  }
  button:not(.act) small {
    color: var(--ink);
  }
</style>
