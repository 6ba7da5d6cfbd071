<script lang="ts">
  import { onMount, tick } from 'svelte';
  import type { RuleMistake } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { reasonOf } from '../../../words/reason';
  import { chosen, say } from '../../../words/words.svelte';
  import { isPressing } from '../offers';
  import type { Registry } from '../registry.svelte';
  import Rows from '../Rows.svelte';
  import RuleName from './RuleName.svelte';
  import RuleOffers from './RuleOffers.svelte';
  import RulesBar from './RulesBar.svelte';
  import { RulesDraft } from './rulesdraft.svelte';
  import RulesFile from './RulesFile.svelte';
  import RuleSheet from './RuleSheet.svelte';

  // The rules as a form: a list of rows, and the fields of one.
  const { client, registry }: { client: Client; registry: Registry } = $props();

  const sections = ['categories', 'clocks', 'rounds', 'roles', 'retention', 'sign_in'] as const;
  type Section = (typeof sections)[number];
  const listedIn = (section: string): Section => (section === 'controller' ? 'retention' : (section as Section));

  // svelte-ignore state_referenced_locally
  const draft = new RulesDraft(client);
  let section = $state<Section>('categories');
  let id = $state<string>();
  let naming = $state(false);
  /** Where an alarm is tried; it stays from one category to the next. */
  let place = $state('');
  let sheet = $state<HTMLElement>();
  const rows = $derived(draft.form?.rows.filter((r) => listedIn(r.section) === section) ?? []);
  /** The rules for signing in wait until every station can read them. */
  const offered = $derived(sections.filter((s) => s !== 'sign_in' || draft.form?.rows.some((r) => r.section === s)));
  const row = $derived(rows.find((r) => r.id === id));
  /** Stands for the offers in the place of a row's id. */
  const offersID = ':offers';
  const offers = $derived(draft.form?.offers ?? []);
  const open = $derived(offers.filter((o) => o.state === 'open').length);
  const offering = $derived(id === offersID && offers.length > 0);

  onMount(async () => {
    await draft.check();
    if (offers.some(isPressing)) id ??= offersID;
  });
  $effect(() => {
    if (draft.saved) registry.load().catch(() => undefined); // the other tabs name the county's own roles
  });

  async function show(inSection: Section, rowID: string | undefined): Promise<void> {
    [section, id] = [inSection, rowID];
    await tick();
    sheet?.querySelector('h2')?.focus();
  }

  async function add(name = '', from = ''): Promise<void> {
    naming = false;
    await show(section, await draft.add(section, name, from));
  }

  const visit = (m: RuleMistake): void => void (m.section === 'offers' ? show(section, offersID) : m.section && show(listedIn(m.section), m.row));
</script>

<main aria-busy={!draft.form}>
  <div class={['columns', { open: row || offering }]}>
    <section class="list" aria-label={say('rules.list')}>
      {#if offers.length}
        <button type="button" aria-pressed={offering} onclick={() => show(section, offersID)}>{open ? say('offers.open', { n: open }) : say('offers.title')}</button>
      {/if}
      <div class="sections">
        {#each offered as s (s)}
          <button type="button" class={{ act: s === section }} aria-pressed={s === section} onclick={() => show(s, s === 'sign_in' ? s : undefined)}>{say(`rules.section.${s}`)}</button>
        {/each}
      </div>
      <p class="quiet">{say(`rules.about.${section}`)}</p>
      {#if draft.form && section === 'rounds'}<button type="button" onclick={() => add()}>{say('rules.add.rounds')}</button>{/if}
      {#if draft.form && (section === 'roles' || section === 'categories')}
        <button type="button" onclick={() => (naming = true)}>{say(`rules.add.${section}`)}</button>
      {/if}
      <Rows all={rows} chosen={id} choose={(chosenID) => show(section, chosenID)} low>
        {#snippet row(r)}
          <strong>{r.title[chosen.language]}</strong>
          {#if draft.mistakes(r).length}<span class="mark notice">{say('rules.row.wrong')}</span>
          {:else if draft.edited(r)}<span class="mark quiet">{say('rules.row.edited')}</span>{/if}
        {/snippet}
      </Rows>
      {#if draft.form}<RulesFile {draft} form={draft.form} />{/if}
    </section>
    <div class="sheet" bind:this={sheet}>
      {#if row && draft.form}
        {#key `${row.section}.${row.id}`}
          <RuleSheet {client} {registry} {draft} {row} form={draft.form} bind:place close={() => (id = undefined)} />
        {/key}
      {:else if offering}
        <RuleOffers {draft} {offers} close={() => (id = undefined)} />
      {:else if draft.form}
        <p class="placeholder">{say('rules.choose')}</p>
      {/if}
    </div>
  </div>
  {#if draft.trouble}
    <p role="alert" class="notice">{reasonOf(draft.trouble)} <button type="button" onclick={() => draft.check()}>{say('signin.retry')}</button></p>
  {/if}
  <RulesBar {draft} {visit} />
</main>
{#if naming}
  <RuleName copies={section === 'categories' ? rows.filter((r) => !draft.mistakes(r).length) : undefined} first={id ?? ''} {add} close={() => (naming = false)} />
{/if}

<style>
  main {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
  }
  .columns {
    --widths: minmax(280px, 340px) minmax(0, 1fr);
    grid-template-rows: minmax(0, 1fr);
  }
  .list {
    display: grid;
    gap: 12px;
    grid-auto-rows: max-content;
  }
  .sections {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
  .sections button {
    flex: 1 0 30%;
    padding: 8px 12px;
  }
  strong {
    overflow-wrap: anywhere;
  }
  .mark {
    flex: none;
    padding: 0 8px;
    font-size: 0.9em;
  }
  main > .notice {
    margin: 8px 18px;
    white-space: pre-line;
  }
  @media (max-width: 800px) {
    .columns {
      padding: 8px 10px 0;
    }
  }
</style>
