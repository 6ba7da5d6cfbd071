<script lang="ts">
  import { tick } from 'svelte';
  import type { RuleField, RuleRow, RulesForm, Text } from '../../../lib/api/api';
  import { chosen, say } from '../../../words/words.svelte';
  import RuleInput from './RuleInput.svelte';
  import RuleList from './RuleList.svelte';
  import type { ListVerb, RulesDraft } from './rulesdraft.svelte';

  // A category's questions, steps or outcomes, or the choices or results of one.
  const { draft, form, row, list }: { draft: RulesDraft; form: RulesForm; row: RuleRow; list: RuleField } = $props();

  const uid = $props.id();
  let root = $state<HTMLElement>();
  let busy = $state(false);
  /** Why the last change of the list was not made, and the item that it was about. */
  let refused = $state.raw<{ item: string; why: Text }>();
  /** The name of an item that is about to be added. */
  let typed = $state('');
  const items = $derived([...new Set(list.value.split(',').filter(Boolean))]);
  const what = $derived(list.label[chosen.language]);

  const nameOf = (item: string): RuleField | undefined => row.fields.find((f) => f.id === `${list.id}.${item}.name.zh`);

  /** An item's fields besides its name, without those of its own items. Only who reads English is asked for it. */
  function detailsOf(item: string): RuleField[] {
    const prefix = `${list.id}.${item}.`;
    return row.fields.filter((f) => f.id.startsWith(prefix) && (!f.id.includes('.', prefix.length) || (chosen.language === 'en' && f.id === `${prefix}name.en`)));
  }

  const summaryOf = (details: RuleField[]): string =>
    details
      .filter((f) => f.kind === 'list' && f.value)
      .map((f) => f.shown[chosen.language])
      .join('');
  const isWrong = (item: string): boolean => draft.mistakes(row).some((m) => m.field?.startsWith(`${list.id}.${item}.`) && m.field !== nameOf(item)?.id);

  async function change(verb: ListVerb, item: string): Promise<void> {
    if (busy) return;
    busy = true;
    const why = await draft.changeList(row, list, verb, item);
    [busy, refused] = [false, why && { item: verb === 'add' ? '' : item, why }];
    if (verb === 'add' && !why && typed === item) typed = '';
    await tick();
    // The button that was pressed may have moved, or be gone.
    if (verb !== 'add' && !why) (root?.querySelector<HTMLElement>(`:scope > ol > li:nth-child(${items.indexOf(item) + 1}) .up:enabled`) ?? root)?.focus();
  }

  function add(e: Event): void {
    e.preventDefault();
    if (typed.trim()) void change('add', typed);
  }
</script>

<div class="list" role="group" aria-label={what} tabindex="-1" bind:this={root}>
  <ol>
    {#each items as item, k (item)}
      {const name = $derived(nameOf(item))}
      {const details = $derived(detailsOf(item))}
      {#if name}
        <li>
          <div class="line">
            <RuleInput {draft} {row} field={name} choices={[]} />
            <button type="button" class="plain up" disabled={k === 0} aria-label={say('rules.item.up', { what: name.label[chosen.language] })} onclick={() => change('up', item)}>{say('rules.item.up.short')}</button>
            <button type="button" class="plain" aria-label={say('rules.item.remove', { what: name.label[chosen.language] })} onclick={() => change('remove', item)}>{say('rules.item.remove.short')}</button>
          </div>
          {#if refused?.item === item}<p role="alert" class="notice">{refused.why[chosen.language]}</p>{/if}
          {#if details.length}
            <details {@attach (box) => void (box.open ||= isWrong(item))}>
              <summary>{say('rules.item.more', { what: name.label[chosen.language] })} <span class="quiet">{summaryOf(details)}</span></summary>
              <div class="details">
                {#each details as field (field.id)}
                  {#if field.kind === 'list'}<RuleList {draft} {form} {row} list={field} />
                  {:else}<RuleInput {draft} {row} {field} choices={form.choices[field.choices ?? ''] ?? []} />{/if}
                {/each}
              </div>
            </details>
          {/if}
        </li>
      {/if}
    {/each}
  </ol>
  <form onsubmit={add}>
    <label for={uid}>{say('rules.item.add', { what })}</label>
    <input id={uid} bind:value={typed} maxlength="200" onchange={add} />
    <button>{say('rules.add')}</button>
  </form>
  {#if refused?.item === ''}<p role="alert" class="notice">{refused.why[chosen.language]}</p>{/if}
</div>

<style>
  .list,
  ol,
  .details {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
  }
  .list {
    grid-column: 1 / -1;
    outline: none;
  }
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  ol:empty {
    display: none;
  }
  .line {
    display: flex;
    align-items: end;
  }
  .line > :global(div) {
    flex: 1;
    min-width: 0;
  }
  li > .notice {
    margin-top: 6px;
  }
  .plain {
    flex: none;
    padding: 8px;
  }
  summary {
    color: inherit;
    font-size: 0.9em;
  }
  .details {
    margin-bottom: 8px;
    padding-left: 12px;
    border-left: 3px solid var(--line);
  }
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 5px 8px;
  }
  form label {
    grid-column: 1 / -1;
  }
</style>
