<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Category, Mediator } from '../lib/api/api';
  import { bypassesVillage, routingQuestions, villageReads } from '../lib/county/categories';
  import type { Client } from '../lib/api/client';
  import { chosen, say } from '../words/words.svelte';

  // The questions that decide who is told first: the village or the police post, and in the village a mediator by name.
  // With routing also those that name a department. One is asked at a time, and children follow the last.
  const {
    category,
    answers,
    client,
    station = '',
    routing = false,
    children,
  }: { category: Category | undefined; answers: Record<string, string>; client: Client; station?: string; routing?: boolean; children?: Snippet } = $props();
  const whom = $derived(category?.asks?.find((q) => q.chooses));
  let mediators = $state<Mediator[]>([]);
  let skipped = $state<string[]>([]);

  const asks = $derived.by(() => {
    const fixed = [...(category?.asks?.filter((q) => q.post?.length && (answers[q.id] || !bypassesVillage(category, answers))) ?? []), ...(routing ? routingQuestions(category) : [])];
    const all = fixed.map((q) => ({ q, options: (q.choices ?? []).map((c) => ({ id: c.id, name: c.name[chosen.language] })) }));
    return whom && mediators.length && villageReads(category, answers) ? [...all, { q: whom, options: mediators }] : all;
  });
  const given = $derived(asks.flatMap(({ q, options }) => options.filter((o) => o.id === answers[q.id]).map((o) => ({ q, name: o.name }))));
  const open = $derived(asks.find(({ q }) => !answers[q.id] && !skipped.includes(q.id)));

  $effect(() => {
    const path = station ? `/v1/mediators?station=${station}` : '/v1/mediators';
    if (whom) void client.get<{ mediators: Mediator[] }>(path).then((m) => (mediators = m.mediators), () => undefined); // then nobody is offered
  });
  $effect(() => {
    if (whom && answers[whom.id] && !villageReads(category, answers)) answers[whom.id] = '';
  });
</script>

{#if given.length}
  <div>
    {#each given as { q, name } (q.id)}
      <button type="button" class="given" aria-label={say('asks.again', { answer: name })} onclick={() => (answers[q.id] = '')}>{name} ✕</button>
    {/each}
  </div>
{/if}
{#if open}
  {const { q, options } = $derived(open)}
  {#key q.id}
    <fieldset>
      <legend>{q.name[chosen.language]}</legend>
      <div>
        {#each options as o (o.id)}<button type="button" onclick={() => (answers[q.id] = o.id)}>{o.name}</button>{/each}
        {#if !q.post?.length}<button type="button" class="plain" onclick={() => skipped.push(q.id)}>{say('asks.skip')}</button>{/if}
      </div>
    </fieldset>
  {/key}
{:else}
  {@render children?.()}
{/if}

<style>
  legend {
    margin-bottom: 6px;
    padding: 0;
    font-weight: 700;
    line-height: 1.25;
  }
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  button {
    flex: 1 1 auto;
    padding: 4px 10px;
  }
  .given {
    flex-grow: 0;
    background: var(--fine-soft);
    color: var(--ink);
    font-weight: 400;
  }
</style>
