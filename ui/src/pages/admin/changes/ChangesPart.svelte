<script lang="ts">
  import type { CountyChange, CountyChanges } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { reasonOf } from '../../../words/reason';
  import { dayOf, hourOf } from '../../../lib/time/times';
  import { chosen, say } from '../../../words/words.svelte';
  import type { Registry } from '../registry.svelte';
  import UndoDialog from './UndoDialog.svelte';

  // Lists who changed what, the latest first.
  const { client, registry, readOnly = false }: { client: Client; registry: Registry; readOnly?: boolean } = $props();

  const subjects = ['people', 'stations', 'rules', 'territory', 'map', 'other'] as const;
  /** How many lines of a change show before it is unfolded. */
  const firstLines = 4;
  /** How often the list is read again while a step back waits for the record, in ms. */
  const checkEvery = 1_000;

  let subject = $state('');
  let list = $state.raw<CountyChanges>();
  let trouble = $state('');
  let undoing = $state.raw<CountyChange>();
  let undone = $state.raw<CountyChange>();
  const waiting = $derived(list?.changes.some((c) => c.undo && c.index === undone?.index) ?? false);
  let asked = 0;

  // svelte-ignore state_referenced_locally
  registry.follow(load);
  $effect(() => {
    if (!list || !undone) return;
    if (!waiting) return void registry.load().catch(() => undefined); // other tabs show what the step has changed
    const timer = setTimeout(() => void load(), checkEvery);
    return () => clearTimeout(timer);
  });

  async function load(before = 0): Promise<void> {
    const mine = ++asked;
    try {
      const page = await client.get<CountyChanges>(`/v1/changes?before=${before}${subject && `&subject=${subject}`}`);
      if (mine !== asked) return;
      list = before && list ? { ...page, changes: [...list.changes, ...page.changes] } : page;
      trouble = '';
    } catch (e) {
      trouble = reasonOf(e);
    }
  }

  const nameOf = (c: CountyChange): string => c.by_name ?? say(c.by ? 'changes.deleted' : 'name.automatic');
</script>

{#snippet lines(what: CountyChange['what'])}
  <ul>
    {#each what as line, k (k)}<li>{line[chosen.language]}</li>{/each}
  </ul>
{/snippet}

<main aria-busy={!list}>
  <div class="column">
    <select aria-label={say('changes.of')} bind:value={subject} onchange={() => void load()}>
      <option value="">{say('changes.of.all')}</option>
      {#each subjects as s (s)}<option value={s}>{say(`changes.of.${s}`)}</option>{/each}
    </select>
    {#if trouble}<p role="alert" class="notice">{trouble} <button type="button" onclick={() => void load()}>{say('signin.retry')}</button></p>{/if}
    <div aria-live="polite">
      {#if waiting}
        <p class="notice">{say('admin.waiting')}</p>
      {:else if undone}
        <p class="done">{say('changes.undo.done', { subject: say(`changes.of.${undone.subject}`) })}</p>
      {/if}
    </div>
    {#each list?.changes ?? [] as c (c.index)}
      <article>
        <header>
          <h2>{say(`changes.of.${c.subject}`)}</h2>
          {#if c.back}<span class="badge">{say('changes.back')}</span>{/if}
          <span>{nameOf(c)}</span>
          <time class="quiet figures" datetime={c.at}>{dayOf(c.at)} {hourOf(c.at)}</time>
          {#if c.undo && !readOnly && c.index !== undone?.index}<button type="button" onclick={() => (undoing = c)}>{say('changes.undo')}</button>{/if}
        </header>
        {@render lines(c.what.slice(0, firstLines))}
        {#if c.what.length > firstLines}
          <details>
            <summary>{say('changes.rest', { n: c.what.length - firstLines })}</summary>
            {@render lines(c.what.slice(firstLines))}
          </details>
        {/if}
      </article>
    {:else}
      {#if list}<p class="placeholder">{say('changes.none')}</p>{/if}
    {/each}
    {#if list?.next}<button type="button" onclick={() => void load(list?.next)}>{say('changes.earlier')}</button>{/if}
  </div>
</main>
{#if undoing}
  <UndoDialog {client} change={undoing} done={() => (undone = undoing)} close={() => ((undoing = undefined), void load())} />
{/if}

<style>
  main {
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    padding: 12px 18px 24px;
  }
  .column {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    max-width: 860px;
    margin: 0 auto;
  }
  select {
    max-width: 240px;
    margin: 0;
  }
  article {
    padding: 12px 16px;
    border-radius: 14px;
    background: var(--raised);
    box-shadow: var(--lift);
    overflow-wrap: anywhere;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    margin-bottom: 4px;
  }
  h2 {
    font-size: 1em;
  }
  header button {
    margin-left: auto;
  }
</style>
