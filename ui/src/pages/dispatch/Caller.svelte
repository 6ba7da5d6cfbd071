<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import Dial from './Dial.svelte';

  // Who made a report, and the number to call back or why there is none.
  const { desk, report: o }: { desk: Desk; report: Shown } = $props();

  const who = $derived(o.caller?.name ?? (o.raised_by && o.source !== 'phone' && o.source !== 'counter' ? desk.county.nameOf(o.raised_by) : ''));
</script>

{who}
{#if o.caller?.number}
  <Dial number={o.caller.number} label="desk.caller.call" />
{:else}
  <span class="quiet">{say(o.caller?.lost ? 'lost.caller' : o.caller?.elsewhere ? 'desk.caller.elsewhere' : 'desk.caller.none')}</span>
{/if}
