<script lang="ts">
  import { say } from '../../words/words.svelte';
  import type { Listed } from './month';

  // A figure, which opens its list. Zero has none.
  const { of, text = String(of.n), open }: { of: Listed; text?: string; open: (of: Listed) => void } = $props();
</script>

{#if of.n}<button type="button" title={say('month.list.open', { what: of.title })} onclick={() => open(of)}>{text}</button>{:else}<span>{text}</span>{/if}

<style>
  button {
    padding: 0 2px;
    border-radius: 8px;
    background: none;
    font-weight: inherit;
    text-align: inherit;
    text-decoration: underline;
    text-decoration-thickness: 1px;
    text-underline-offset: 0.2em;
  }
  span {
    padding: 0 2px;
  }
  @media print {
    button {
      min-width: 0;
      min-height: 0;
      color: inherit;
      text-decoration: none;
    }
  }
</style>
