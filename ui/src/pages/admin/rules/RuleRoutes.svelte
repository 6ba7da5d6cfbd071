<script lang="ts">
  import type { RuleField, RuleRow, RulesForm } from '../../../lib/api/api';
  import { chosen, say } from '../../../words/words.svelte';
  import RuleInput from './RuleInput.svelte';
  import type { RulesDraft } from './rulesdraft.svelte';

  // What a category sends to a department by itself. The form has fields for all that it could send; those in use are rows here.
  const { draft, form, row, fields }: { draft: RulesDraft; form: RulesForm; row: RuleRow; fields: RuleField[] } = $props();

  let root = $state<HTMLElement>();
  let which = $state('');
  let department = $state('');
  const all = $derived(fields.filter((f) => f.kind === 'one').map((to) => ({ to, words: fields[fields.indexOf(to) + 1] })));
  const used = $derived(all.filter((r) => r.to.value || r.words?.value || draft.mistakes(row, r.to.id).length));
  const free = $derived(all.filter((r) => !used.includes(r)).map((r) => r.to));
  const target = $derived(free.find((f) => f.id === which));
  const choicesOf = (f: RuleField) => (form.choices[f.choices ?? ''] ?? []).filter((c) => c.id);
  const departments = $derived(free[0] ? choicesOf(free[0]) : []);

  async function send(field: RuleField, to: string): Promise<void> {
    draft.set(row, field, to);
    if (await draft.check()) root?.focus(); // the button that was pressed is gone, or disabled
  }

  function add(e: SubmitEvent): void {
    e.preventDefault();
    if (target) void send(target, department);
  }
</script>

<div class="routes" role="group" aria-label={say('rules.group.refers')} tabindex="-1" bind:this={root}>
  {#each used as { to, words } (to.id)}
    <div class="route">
      <div class="line">
        <RuleInput {draft} {row} field={to} choices={choicesOf(to)} />
        <button type="button" class="plain" aria-label={say('routes.remove', { what: to.label[chosen.language], department: to.shown[chosen.language] })} onclick={() => send(to, '')}>{say('rules.item.remove.short')}</button>
      </div>
      {#if words}<RuleInput {draft} {row} field={words} choices={[]} />{/if}
    </div>
  {/each}
  {#if departments.length}
    <form onsubmit={add}>
      <label>
        {say('routes.which')}
        <select value={target ? which : ''} onchange={(e) => (which = e.currentTarget.value)}>
          <option value="">{say('rules.select')}</option>
          {#each free as f (f.id)}<option value={f.id}>{f.label[chosen.language]}</option>{/each}
        </select>
      </label>
      <label>
        {say('routes.department')}
        <select bind:value={department}>
          <option value="">{say('rules.select')}</option>
          {#each departments as d (d.id)}<option value={d.id}>{d.name[chosen.language]}</option>{/each}
        </select>
      </label>
      <button disabled={!target || !department}>{say('routes.add')}</button>
    </form>
  {:else if free.length}
    <p class="quiet">{say('routes.no.department')}</p>
  {/if}
</div>

<style>
  .routes,
  .route {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
  }
  .routes {
    grid-column: 1 / -1;
    outline: none;
  }
  .route {
    padding-bottom: 14px;
    border-bottom: 1px solid var(--line);
  }
  .line {
    display: flex;
    align-items: end;
  }
  .line > :global(div) {
    flex: 1;
    min-width: 0;
  }
  .plain {
    flex: none;
    padding: 8px;
  }
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: 10px;
  }
  label {
    flex: 1 1 200px;
    min-width: 0;
  }
</style>
