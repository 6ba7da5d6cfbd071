<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { isUnconfirmed, nameOf, type Call } from './calls';
  import { whereWords } from '../../lib/desk/where';

  // All unanswered alarms in the order in which they would appear.
  const { all, pick, close }: { all: Call[][]; pick: (name: string) => void; close: () => void } = $props();

  /** How many are listed; the rest follow as these are answered. */
  const maxShown = 50;
</script>

<Dialog title={say('phone.others.title')} {close}>
  <ul>
    {#each all.slice(0, maxShown) as [call] (call && nameOf(call))}
      {#if call}
        {const { desk, ringing: { frame: f } } = $derived(call)}
        <li>
          <button type="button" class="tile" onclick={() => pick(nameOf(call))}>
            <strong>{#if f.drill}<DrillMark />{/if} <GradeMark grade={f.grade} /> {categoryWords(desk.county.category(f.category), f.category)}</strong>
            <span class="quiet">{#if isUnconfirmed(call)}{`${say('unconfirmed')} · `}{/if}{whereWords(desk, f.place)}</span>
          </button>
        </li>
      {/if}
    {/each}
  </ul>
</Dialog>

<style>
  button {
    display: block;
    width: 100%;
    margin-bottom: 8px;
    padding: 12px 14px;
    text-align: left;
  }
  strong {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  span {
    display: block;
  }
</style>
