<script lang="ts">
  import type { WarningView } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { isInDoubt } from '../lib/desk/warnings.svelte';
  import { adviceWords, holdsWords, issuedWords, untilWords, warningHeadline } from '../words/warning';
  import { say } from '../words/words.svelte';
  import DrillMark from './DrillMark.svelte';

  // A warning on a first page, as a button that opens all of it. full: there is room for its issuer and times. It then stands for all.
  const { desk, warning: w, all, open, full = false }: { desk: Desk; warning: WarningView; all: WarningView[]; open: () => void; full?: boolean } = $props();

  const doubt = $derived(isInDoubt(w, desk));
  const more = $derived(full ? all.filter((other) => other.id !== w.id && other.state === 'open').length : 0);
</script>

<button type="button" class={['tile warning', `warned-${w.terms.level}`, { open: w.state === 'open', full }]} onclick={open}>
  <span class="head">{#if w.terms.drill}<DrillMark />{/if}<strong>{warningHeadline(w)}</strong> {more ? `+${more}` : ''} {full ? say('warned.whole') : ''} ›</span>
  {#if w.state === 'open'}
    <span class="advice">{adviceWords(w.terms)}</span>
    {#if w.held}<small>{say('held.tag')}</small>{:else if full && !doubt}<small>{issuedWords(w)} · {untilWords(w)}</small>{/if}
  {:else if holdsWords(w, all)}<b>{holdsWords(w, all)}</b>{/if}
  {#if doubt}<small class="doubt">{say('warned.doubt')}</small>{/if}
</button>

<style>
  button.tile {
    flex: none;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    width: 100%;
    padding: 0;
    overflow: hidden;
    line-height: 1.25;
    text-align: left;
  }
  .tile > * {
    margin: 4px 16px;
  }
  /* Only the head has the level's colour, so that nobody takes the whole for the red button. */
  .open .head {
    background: var(--warned);
    color: var(--on-warned);
  }
  .tile .head {
    display: flex;
    align-items: center;
    gap: 0.4em;
    min-height: 44px;
    margin: 0;
    padding: 2px 16px;
    white-space: nowrap;
  }
  strong {
    flex: 1;
    font-size: var(--subtitle, 19px);
    white-space: normal;
  }
  .advice {
    display: -webkit-box;
    overflow: hidden;
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 1;
    line-clamp: 1;
  }
  .tile small {
    margin-top: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .tile .doubt {
    overflow: visible;
    color: var(--g2);
    font-weight: 700;
    white-space: normal;
  }
  .full.open strong {
    font-size: var(--title, 22px);
  }
  .full .advice {
    font-weight: 700;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
</style>
