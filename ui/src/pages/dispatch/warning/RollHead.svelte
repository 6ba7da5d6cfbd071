<script lang="ts">
  import type { WarningRoll, WarningView } from '../../../lib/api/api';
  import Menu from '../../../parts/Menu.svelte';
  import { minuteWords } from '../../../words/warning';
  import { chosen, say } from '../../../words/words.svelte';
  import { conflictWords } from './conflict';
  import { overWords } from './tally';
  import Terms from './Terms.svelte';

  const { warning: w, changes, ready, change, end }: { warning: WarningView; changes: WarningRoll['changes']; ready: boolean; change: () => void; end: () => void } = $props();

  const facts = $derived([
    say('roll.issued', { issuer: w.terms.issuer, time: minuteWords(w.issued_at) }),
    say('roll.area', { townships: w.tally?.townships ?? 0, n: w.tally?.villages ?? 0 }),
    ...(w.state === 'open' ? [say('roll.until', { time: minuteWords(w.terms.until * 1000) })] : []),
  ]);
</script>

<section aria-label={say('roll.warning')}>
  <Terms terms={w.terms} facts={facts.join(' · ')}>
    {#if w.may_change}
      <Menu label={say('roll.change_or_end')}>
        <button type="button" disabled={!ready} onclick={change}>{say('roll.change')}</button>
        <button type="button" onclick={end}>{say('roll.end')}</button>
      </Menu>
    {:else if w.state !== 'open'}
      <strong class="badge">{overWords(w)}</strong>
    {/if}
  </Terms>
  <details><summary class="quiet">{say('roll.changes')}</summary><p>{#each changes ?? [] as c, k (k)}{c[chosen.language]}<br />{/each}</p></details>
  {#if w.provisional}<p class="notice">{say('roll.provisional')}</p>{/if}
  {#if w.conflict}<p class="notice" role="alert">{#each conflictWords(w, w.conflict) as line (line)}<span>{line}</span>{/each}</p>{/if}
</section>

<style>
  section {
    flex: none;
    padding: 6px 8px 10px 20px;
    border-bottom: 1px solid var(--line);
  }
  p {
    max-height: 30vh;
    overflow-y: auto;
  }
  span {
    display: block;
  }
  span:first-child {
    font-weight: 700;
  }
</style>
