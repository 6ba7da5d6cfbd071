<script lang="ts">
  import type { Shown, TestSheet } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { keepFile } from '../../lib/browser/file';
  import { poll } from '../../lib/time/poll';
  import { reasonOf } from '../../words/reason';
  import { say } from '../../words/words.svelte';

  // Whom a communication test reached and who answered, by station. It is no ranking.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const every = 10_000;
  const path = $derived(`/v1/incidents/${i.id}/test`);
  let sheet = $state<TestSheet>();
  let trouble = $state('');

  async function load(): Promise<void> {
    try {
      sheet = await desk.client.get<TestSheet>(path);
      trouble = '';
    } catch (e) {
      trouble = reasonOf(e);
    }
  }

  async function save(): Promise<void> {
    try {
      keepFile(await desk.client.file(`${path}.csv`), 'test.csv');
    } catch (e) {
      trouble = reasonOf(e);
    }
  }

  $effect(() => {
    void [desk, path];
    return poll(load, every);
  });

  const words = (r: { reached: boolean; answered: boolean }): string => say(r.answered ? 'test.answered' : r.reached ? 'test.reached' : 'test.not');
</script>

<h3 id="test">{say('test.title')}</h3>
<p class="quiet">{say(sheet?.open === false ? 'test.over' : 'test.open')} {say('test.what')}</p>
{#if trouble}<p role="alert">{say('app.trouble', { why: trouble })}</p>{/if}
{#if sheet}
  <table aria-labelledby="test">
    <thead><tr><th scope="col">{say('test.who')}</th><th scope="col">{say('delivery.state')}</th></tr></thead>
    {#each sheet.stations as s (s.station)}
      <tbody>
        <tr class="station"><th scope="rowgroup">{desk.county.stationName(s.station)} <span class="quiet">{say('test.screen')}</span></th><td>{words(s)}</td></tr>
        {#each s.people as p (p.person)}
          <tr><th scope="row">{desk.county.nameOf(p.person, p.name)}</th><td>{words(p)}</td></tr>
        {/each}
      </tbody>
    {/each}
  </table>
  <button type="button" onclick={() => void save()}>{say('history.file', { kind: 'CSV' })}</button>
{/if}

<style>
  h3 {
    margin: 16px 0 4px;
    font-size: 14px;
    color: var(--quiet);
  }
  table {
    width: 100%;
    margin: 6px 0;
    border-collapse: collapse;
    font-size: 14px;
  }
  th,
  td {
    padding: 3px 6px;
    border-bottom: 1px solid var(--line);
    text-align: left;
    font-weight: 400;
  }
  tbody th[scope='row'] {
    padding-left: 22px;
  }
  .station th,
  .station td {
    padding-top: 8px;
    font-weight: 700;
  }
  .quiet {
    font-size: 14px;
    font-weight: 400;
  }
</style>
