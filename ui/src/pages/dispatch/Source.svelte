<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { isCall } from '../../lib/county/county.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isFromDevice, sourceOf } from '../../lib/incident/devices';
  import { cellWords } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';
  import Jurisdiction from './Jurisdiction.svelte';

  // Where the incident came from and who is responsible; rarely needed.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();
  const cell = $derived(desk.county.cells.find((c) => c.cell === i.cell));
</script>

<details open={desk.county.cells.length > 1}>
  <summary>{say('desk.more.facts')}</summary>
  <dl>
    <Jurisdiction {desk} incident={i} />
    {#if i.source}<dt>{say('dispatch.source')}</dt><dd>{sayName('source', isCall(i.raised_by) ? 'call' : sourceOf(i, desk.county.category(i.category)))}</dd>{/if}
    {#if i.outside_number}<dt>{say('dispatch.outside')}</dt><dd class="figures">{i.outside_number}</dd>{/if}
    {#if i.raised_by && !isCall(i.raised_by) && !isFromDevice(i)}<dt>{say('dispatch.raisedby')}</dt><dd>{desk.county.nameOf(i.raised_by)}</dd>{/if}
    {#if i.station}<dt>{say('dispatch.station')}</dt><dd>{desk.county.stationName(i.station)}</dd>{/if}
    {#if cell && desk.county.cells.length > 1}<dt>{say('dispatch.cell')}</dt><dd>{cellWords(cell)}</dd>{/if}
    {#if i.called?.length}
      <dt>{say('dispatch.called')}</dt>
      <dd class="figures">{i.called.map((c) => [c.service, c.number].filter(Boolean).join(' ')).join(', ')}</dd>
    {/if}
  </dl>
</details>

<style>
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 2px 12px;
  }
  dl :global(dt) {
    color: var(--quiet);
  }
</style>
