<script lang="ts">
  import type { RuleField, RuleRow, RulesForm } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { chosen, say } from '../../../words/words.svelte';
  import type { Registry } from '../registry.svelte';
  import RuleHearing from './RuleHearing.svelte';
  import RuleInput from './RuleInput.svelte';
  import RuleList from './RuleList.svelte';
  import RuleRoutes from './RuleRoutes.svelte';
  import { doorOf } from './rulesbutton';
  import type { RulesDraft } from './rulesdraft.svelte';

  // The fields of one category, round, role or grade.
  interface Props {
    client: Client;
    registry: Registry;
    draft: RulesDraft;
    form: RulesForm;
    row: RuleRow;
    place: string;
    close: () => void;
  }
  let { client, registry, draft, form, row, place = $bindable(), close }: Props = $props();

  const groups = $derived([...new Set(row.fields.map((f) => f.group))]);
  const removable = $derived(['categories', 'rounds', 'roles'].includes(row.section));
  const door = $derived(row.section === 'categories' ? doorOf(row.id, form.rows, registry.categories, draft.unsaved.edits) : undefined);

  /** A list shows the fields of its items itself. */
  function fieldsOf(group: RuleField['group']): RuleField[] {
    const all = row.fields.filter((f) => f.group === group);
    return all[0]?.kind === 'list' ? [all[0]] : all;
  }

  function remove(): void {
    void draft.remove(row);
    close();
  }
</script>

<article>
  <div class="head">
    <button type="button" class="back" onclick={close}>{say('app.back')}</button>
    <h2 tabindex="-1">{row.title[chosen.language]}</h2>
    {#if removable}<button type="button" class="plain" onclick={remove}>{say('rules.remove')}</button>{/if}
  </div>
  {#each draft.mistakes(row, '') as m, k (k)}<p role="alert" class="notice">{m.what[chosen.language]}</p>{/each}
  {#each groups as group (group)}
    <section class="card">
      {#if group}
        <h3>{say(`rules.group.${group}`)}</h3>
        <p class="quiet">{say(`rules.group.${group}.about`)}</p>
      {/if}
      <div class="fields">
        {#if group === 'refers'}
          <RuleRoutes {draft} {form} {row} fields={fieldsOf(group)} />
        {:else}
          {#each fieldsOf(group) as field (field.id)}
            {#if field.kind === 'list'}<RuleList {draft} {form} {row} list={field} />
            {:else}<RuleInput {draft} {row} {field} choices={form.choices[field.choices ?? ''] ?? []} />{/if}
          {/each}
        {/if}
      </div>
      {#if group === 'who'}
        <div role="status" class="goes">
          {#each row.warnings ?? [] as warning, k (k)}<p class="notice">{warning[chosen.language]}</p>{/each}
          {#if row.goes}
            <h4>{say('rules.goes')}</h4>
            <ul>{#each row.goes as line, k (k)}<li>{line[chosen.language]}</li>{/each}</ul>
          {/if}
        </div>
      {/if}
      {#if !group && door}
        <p>{door === 'front' ? say('rules.button.front') : say('rules.button.behind', { door: say(`door.${door}`) })}</p>
      {/if}
      {#if !group}{#each row.notes ?? [] as note, k (k)}<p class="quiet">{note[chosen.language]}</p>{/each}{/if}
    </section>
    {#if group === 'alarm'}<RuleHearing {client} stations={registry.stations} {draft} {form} {row} bind:place />{/if}
  {/each}
</article>

<style>
  article {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 14px;
    max-width: 900px;
  }
  .head {
    display: flex;
    align-items: center;
    gap: 12px;
  }
  h2 {
    flex: 1;
    font-size: 1.25em;
    overflow-wrap: anywhere;
  }
  h2:focus-visible {
    outline: none;
  }
  h3 {
    font-size: 1.05em;
  }
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
    padding: 16px 18px;
  }
  section > p {
    font-size: 0.9em;
  }
  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(190px, 100%), 1fr));
    gap: 14px;
    margin: 4px 0;
  }
  .goes {
    display: grid;
    gap: 6px;
  }
  h4 {
    margin: 0;
  }
  ul {
    columns: 260px;
  }
  @media (min-width: 801px) {
    .back {
      display: none;
    }
  }
</style>
