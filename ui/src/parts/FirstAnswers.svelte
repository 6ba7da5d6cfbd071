<script lang="ts">
  import type { Category, Mediator } from '../lib/api/api';
  import { routingQuestions, villageReads } from '../lib/county/categories';
  import type { Client } from '../lib/api/client';
  import { chosen, say } from '../words/words.svelte';

  // The questions that decide who is told first: the village or the police post, and in the village a mediator by name.
  // With routing also those that name a department.
  const {
    category,
    answers,
    client,
    station = '',
    routing = false,
  }: { category: Category | undefined; answers: Record<string, string>; client: Client; station?: string; routing?: boolean } = $props();
  const asks = $derived(category?.asks?.filter((q) => q.post?.length) ?? []);
  const whom = $derived(category?.asks?.find((q) => q.chooses));
  let mediators = $state<Mediator[]>([]);

  $effect(() => {
    const path = station ? `/v1/mediators?station=${station}` : '/v1/mediators';
    if (whom) void client.get<{ mediators: Mediator[] }>(path).then((m) => (mediators = m.mediators), () => undefined); // then nobody is offered
  });
  $effect(() => {
    if (whom && answers[whom.id] && !villageReads(category, answers)) answers[whom.id] = '';
  });

  function choose(question: string, id: string): void {
    answers[question] = answers[question] === id ? '' : id;
  }
</script>

{#each asks as q (q.id)}
  <fieldset>
    <legend>{q.name[chosen.language]}</legend>
    {#each q.choices ?? [] as c (c.id)}
      <button type="button" aria-pressed={answers[q.id] === c.id} onclick={() => (answers[q.id] = c.id)}>{c.name[chosen.language]}</button>
    {/each}
  </fieldset>
{/each}
{#each routing ? routingQuestions(category) : [] as q (q.id)}
  <fieldset class="optional">
    <legend>{q.name[chosen.language]} <small class="quiet">{say('streets.optional')}</small></legend>
    {#each q.choices ?? [] as c (c.id)}
      <button type="button" aria-pressed={answers[q.id] === c.id} onclick={() => choose(q.id, c.id)}>{c.name[chosen.language]}</button>
    {/each}
  </fieldset>
{/each}
{#if whom && mediators.length && villageReads(category, answers)}
  {@const q = whom}
  <fieldset>
    <legend>{q.name[chosen.language]}</legend>
    {#each mediators as m (m.id)}
      <button type="button" aria-pressed={answers[q.id] === m.id} onclick={() => choose(q.id, m.id)}>{m.name}</button>
    {/each}
  </fieldset>
{/if}

<style>
  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
    border: 0;
    padding: 0;
  }
  button {
    flex: 1 1 auto;
    min-height: 64px;
  }
  .optional {
    gap: 8px;
  }
  .optional button {
    flex-basis: 40%;
    min-height: 52px;
  }
  [aria-pressed='true'] {
    background: var(--act);
    color: var(--on-act);
  }
</style>
