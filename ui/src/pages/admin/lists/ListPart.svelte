<script lang="ts">
  import type { Client } from '../../../lib/api/client';
  import { keepFile } from '../../../lib/browser/file';
  import { reasonOf } from '../../../words/reason';
  import { inputTime } from '../../../lib/time/times';
  import { say } from '../../../words/words.svelte';
  import ListImport from './ListImport.svelte';
  import type { Registry } from '../registry.svelte';

  // Imports and exports the county's people.
  const { client, registry }: { client: Client; registry: Registry } = $props();

  let trouble = $state('');
  const today = (): string => inputTime(new Date().toISOString()).slice(0, 10);

  async function download(query: string, name: string): Promise<void> {
    trouble = '';
    try {
      keepFile(await client.workbook(`/v1/lists/people.xlsx${query}`), `${name}.xlsx`);
    } catch (e) {
      trouble = say('list.download.failed', { why: reasonOf(e) });
    }
  }
</script>

<main>
  <ListImport {client} kind="people" forAll={['roles', 'station']} done={() => void registry.refresh()}>
    <div class="lead">
      <p>{say('list.people.lead')}</p>
      <button type="button" onclick={() => download('?template=true', say('list.people.template.file'))}>{say('list.people.template')}</button>
      <button type="button" onclick={() => download('', say('list.people.export.file', { day: today() }))}>{say('list.people.export')}</button>
    </div>
    {#if trouble}<p class="notice" role="alert">{trouble}</p>{/if}
  </ListImport>
</main>

<style>
  main {
    position: relative;
    padding: 8px max(18px, 100% - 1200px) 32px 18px;
    overflow-y: auto;
  }
  .lead {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: 8px;
  }
  .lead p {
    flex: 1 1 320px;
  }
</style>
