<script lang="ts">
  import CategoryIcon from '../../parts/CategoryIcon.svelte';
  import { say } from '../../words/words.svelte';
  import type { Button, Front } from './doors';

  // A large button for what has happened. Its drawing is red for what is urgent.
  const { button: b, go, small = false }: { button: Button; go: (to: Front) => void; small?: boolean } = $props();

  /** A Chinese title breaks only at the end of a phrase. */
  const end = $derived(say('tile.phrase.end'));
  const phrases = $derived(b.title.match(new RegExp(`[^${end}]*${end}|[^${end}]+`, 'g')) ?? []);
</script>

<button type="button" class={['tile', { small }]} onclick={() => go(b.to)}>
  <span class={['drawing', { urgent: b.urgent }]}><CategoryIcon id={b.id} /></span>
  <strong>{#each phrases as phrase, k (k)}{phrase}<wbr />{/each}</strong>
</button>

<style>
  .tile {
    flex: 1;
    display: flex;
    align-items: center;
    gap: 0.4em;
    min-width: 0;
    padding: 2px 4px 2px 0.5em;
    font-size: var(--door, 21px);
    text-align: left;
  }
  strong {
    min-width: 0;
    line-height: 1.25;
    word-break: keep-all;
    overflow-wrap: break-word;
  }
  :global(html[lang='en']) .tile:not(.small) strong {
    font-size: max(0.8em, 17px);
  }
  .drawing {
    display: flex;
    padding: 0.64em;
    border-radius: 1.1em;
    background: var(--chosen);
    color: var(--act);
    font-size: var(--drawing, 15px);
  }
  .urgent {
    background: var(--g1-soft);
    color: var(--g1);
  }
  .small {
    font-size: var(--subtitle, 18px);
  }
  .small .drawing {
    padding: 0;
    background: none;
    font-size: 0.55em;
  }
</style>
