<script lang="ts">
  import type { WarningView } from '../../../lib/api/api';
  import type { Desk } from '../../../lib/desk/desk.svelte';
  import Bar from '../../../parts/Bar.svelte';
  import DrillMark from '../../../parts/DrillMark.svelte';
  import { reasonOf } from '../../../words/reason';
  import { minuteWords, warningTitle } from '../../../words/warning';
  import { say } from '../../../words/words.svelte';
  import type { WarningDesk } from './warningdesk.svelte';

  // The person at this desk is called by name, as a township's is for its silent villages; or an order to move runs out.
  const { desk, board, warning: w, expires }: { desk: Desk; board: WarningDesk; warning: WarningView; expires?: boolean } = $props();

  let trouble = $state('');
  const why = $derived(!expires ? (w.mine?.villages?.length ? 'village' : 'township') : w.state === 'expired' ? 'expired' : w.may_change ? 'expires' : 'expires.county');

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
  <span>{say(`roll.own.${why}`, { title: warningTitle(w.terms), time: minuteWords(w.terms.until * 1000) })} {expires ? '' : w.terms.advice} {trouble}</span>
  <button type="button" onclick={expires ? () => (board.noted[w.id] = w.terms.until) : answer}>{say(expires ? 'roll.reply.read' : 'warned.got_it')}</button>
</Bar>
