<script lang="ts">
  import type { WarningView } from '../../../lib/api/api';
  import Dialog from '../../../parts/Dialog.svelte';
  import { minuteWords } from '../../../words/warning';
  import { say } from '../../../words/words.svelte';
  import WarningLine from './WarningLine.svelte';

  // All warnings that are kept, each leading to its roll.
  const { all, show, close }: { all: WarningView[]; show: (w: WarningView) => void; close: () => void } = $props();
</script>

<Dialog title={say('roll.earlier')} {close}>
  <p class="quiet">{say('roll.earlier.kept')}</p>
  <ul>
    {#each all as w (w.id)}
      <li>
        <small class="quiet">{say('roll.issued', { issuer: w.terms.issuer, time: minuteWords(w.issued_at) })} · {say(w.state === 'open' ? 'roll.earlier.open' : 'roll.earlier.over')}</small>
        <WarningLine warning={w} {show} />
      </li>
    {/each}
  </ul>
</Dialog>

<style>
  li {
    margin-top: 10px;
  }
</style>
