<script lang="ts">
  import { say } from '../words/words.svelte';

  // Stands right after a text field, in place of maxlength, which cuts a pasted text without a word. Near the limit it shows the
  // count. Over the limit the field is invalid, so its form is not sent.
  const { text, most }: { text: string; /** in characters, as a station counts them */ most: number } = $props();

  /** The share of the limit from which the count shows. */
  const near = 0.8;

  let mark = $state<HTMLElement>();
  const n = $derived([...text.trim()].length);
  const excess = $derived(n > most ? say('length.over', { n, most, over: n - most }) : '');

  $effect(() => (mark?.previousElementSibling as HTMLInputElement | null | undefined)?.setCustomValidity(excess));
</script>

<small bind:this={mark} class={{ far: n < most * near, over: excess }}>{n < most * near ? '' : excess || say('length.count', { n, most })}</small>

<style>
  small {
    display: block;
    flex-basis: 100%;
    order: 1;
    color: var(--quiet);
  }
  .far {
    display: none;
  }
  .over {
    color: var(--g2);
    font-weight: 700;
  }
</style>
