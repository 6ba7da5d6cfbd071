<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { County } from '../../lib/county/county.svelte';
  import { ringWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';

  // Counts confirmed receipts, because sending proves no delivery.
  const { county, incident: i }: { county: County; incident: Shown } = $props();
  const waves = $derived((i.waves ?? []).map((w) => ({ wave: w, counts: county.receipts.get(`${i.id}/${w.number}`) })));
</script>

{#if waves.length}
  <h3 id="receipts">{say('dispatch.receipts')}</h3>
  <table aria-labelledby="receipts" class="figures">
    <thead>
      <tr>
        <th scope="col">{say('dispatch.receipts.wave')}</th>
        <th scope="col">{say('dispatch.receipts.sent')}</th>
        <th scope="col">{say('dispatch.receipts.reached')}</th>
        <th scope="col">{say('dispatch.receipts.opened')}</th>
        <th scope="col">{say('dispatch.receipts.answered')}</th>
      </tr>
    </thead>
    <tbody>
      {#each waves as { wave, counts } (wave.number)}
        <tr>
          <th scope="row">{wave.number} · {wave.named ? say('delivery.call') : ringWords(wave.ring)}</th>
          <td>{counts?.sent ?? 0}</td>
          <td>{counts?.reached ?? 0}</td>
          <td>{counts?.opened ?? 0}</td>
          <td>{counts?.answered ?? 0}</td>
        </tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: 14px;
  }
  th,
  td {
    padding: 3px 6px;
    border-bottom: 1px solid var(--line);
    text-align: right;
    font-weight: 400;
  }
  th:first-child {
    text-align: left;
  }
  thead th {
    color: var(--quiet);
  }
</style>
