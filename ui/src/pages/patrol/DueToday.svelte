<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Due } from '../../lib/desk/due.svelte';
  import DueList from '../../parts/DueList.svelte';
  import { say } from '../../words/words.svelte';

  // The tasks assigned to this person that are due today.
  const { desk, select }: { desk: Desk; select: (id: string) => void } = $props();

  // A page keeps its desk.
  // svelte-ignore state_referenced_locally
  const due = new Due(desk.client, true);
  const seen = $derived([...desk.county.incidents.values()].map((i) => `${i.id}${i.status}${i.mine?.step ?? ''}${i.steps?.length ?? 0}${i.conversations?.map((c) => c.visit).join() ?? ''}`).join());

  $effect(() => {
    void seen;
    return due.follow();
  });
</script>

{#if due.list.length}
  <section aria-label={say('due.mine')}>
    <h2>{say('due.mine')}</h2>
    <DueList county={desk.county} list={due.list} {select} />
  </section>
{/if}

<style>
  h2 {
    margin: 8px 0 4px;
    font-size: 14px;
    color: var(--quiet);
  }
</style>
