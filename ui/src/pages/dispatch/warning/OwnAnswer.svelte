<script lang="ts">
  import type { WarningView } from '../../../lib/api/api';
  import type { Desk } from '../../../lib/desk/desk.svelte';
  import Bar from '../../../parts/Bar.svelte';
  import DrillMark from '../../../parts/DrillMark.svelte';
  import { reasonOf } from '../../../words/reason';
  import { warningTitle } from '../../../words/warning';
  import { say } from '../../../words/words.svelte';
  import type { WarningDesk } from './warningdesk.svelte';

  // The person at this desk is called by name, as a township's is for its silent villages.
  const { desk, board, warning: w }: { desk: Desk; board: WarningDesk; warning: WarningView } = $props();

  let trouble = $state('');

  async function answer(): Promise<void> {
    try {
      board.warnings.take(await desk.client.post<WarningView>(`/v1/warnings/${w.id}/answers`, { version: w.version, answer: 'got_it' }));
    } catch (e) {
      trouble = reasonOf(e);
    }
  }
</script>

<Bar kind="stale" role="alert">
  {#if w.terms.drill}<DrillMark />{/if}
  <span>{say(w.mine?.villages?.length ? 'roll.own.village' : 'roll.own.township', { title: warningTitle(w.terms) })} {trouble}</span>
  <button type="button" onclick={answer}>{say('warned.got_it')}</button>
</Bar>
