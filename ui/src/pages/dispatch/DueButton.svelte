<script lang="ts">
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Due } from '../../lib/desk/due.svelte';
  import { lineCount } from '../../lib/api/earlier';
  import Dialog from '../../parts/Dialog.svelte';
  import DueList from '../../parts/DueList.svelte';
  import { say } from '../../words/words.svelte';

  // The number of tasks due today, and the list.
  const { desk, show }: { desk: Desk; show: (id: string) => void } = $props();

  const due = $derived(new Due(desk.client, false));
  let open = $state(false);

  const late = $derived(due.list.filter((d) => d.overdue).length);
  const seen = $derived([...desk.county.incidents.values()].map((i) => `${i.id}${i.status}${lineCount(i)}${isClosed(i)}`).join());

  $effect(() => {
    void seen; // any event may have changed the list
    return due.follow();
  });
</script>

{#if due.list.length}
  <button type="button" class="plain fact" onclick={() => (open = true)}>
    {say('due.open', { n: due.list.length })}
    {#if late}<strong>{say('due.overdue', { n: late })}</strong>{/if}
  </button>
{/if}
{#if open}
  <Dialog title={say('due.title')} close={() => (open = false)}>
    {#if due.list.length}
      <div class="list">
        <DueList
          county={desk.county}
          list={due.list}
          select={(id) => {
            open = false;
            show(id);
          }}
        />
      </div>
    {:else}<p>{say('due.none')}</p>{/if}
  </Dialog>
{/if}

<style>
  strong {
    color: var(--g2);
  }
  .list {
    max-height: 66vh;
    overflow-y: auto;
  }
</style>
