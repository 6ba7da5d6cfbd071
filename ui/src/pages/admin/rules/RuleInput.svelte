<script lang="ts">
  import type { Coded, RuleField, RuleRow } from '../../../lib/api/api';
  import { chosen, say } from '../../../words/words.svelte';
  import RuleAmounts from './RuleAmounts.svelte';
  import type { RulesDraft } from './rulesdraft.svelte';

  // One field of the rules, with what is wrong with it.
  const { draft, row, field, choices }: { draft: RulesDraft; row: RuleRow; field: RuleField; choices: Coded[] } = $props();

  const id = $props.id();
  const value = $derived(draft.value(row, field));
  const label = $derived(field.label[chosen.language]);
  const wrong = $derived(draft.mistakes(row, field.id)[0]);
  const notice = $derived(wrong && id);
  const placeholder = $derived(field.value ? '' : field.shown[chosen.language]);
  // A later change of a list may have removed a choice, or ticked a new one.
  const isOffered = (choice: string): boolean => choices.some((c) => c.id === choice);
  const ticked = $derived((draft.unchecked || wrong ? value : field.value).split(',').filter(isOffered));

  const type = (typed: string): void => draft.set(row, field, typed);
  const check = (): void => void draft.check();

  function choose(typed: string): void {
    type(typed);
    check();
  }

  const tick = (choice: string, on: boolean): void => choose((on ? [...ticked, choice] : ticked.filter((c) => c !== choice)).join(','));
</script>

<div class={{ wide: ['text', 'rings', 'several', 'flag'].includes(field.kind) }}>
  {#if field.kind === 'several'}
    <fieldset aria-describedby={notice}>
      <legend>{label}</legend>
      <div class="ticks">
        {#each choices as c (c.id)}
          <label class="choice"><input type="checkbox" checked={ticked.includes(c.id)} onchange={(e) => tick(c.id, e.currentTarget.checked)} />{c.name[chosen.language]}</label>
        {/each}
      </div>
      {#if field.id === 'nearby' && placeholder && !ticked.length}<p class="quiet hint">{placeholder}</p>{/if}
    </fieldset>
  {:else if field.kind === 'flag'}
    <label class="choice"><input type="checkbox" checked={value !== ''} aria-invalid={notice !== undefined} aria-describedby={notice} onchange={(e) => choose(e.currentTarget.checked ? 'true' : '')} />{label}</label>
  {:else if field.kind === 'rings' || field.kind === 'duration'}
    <RuleAmounts rings={field.kind === 'rings'} {label} {value} {placeholder} {notice} {type} {check} />
  {:else if field.kind === 'one'}
    <label for="{id}-input">{label}</label>
    <select id="{id}-input" value={isOffered(value) ? value : ''} aria-invalid={notice !== undefined} aria-describedby={notice} onchange={(e) => choose(e.currentTarget.value)}>
      {#if (!value || field.excludes) && !isOffered('')}<option value="">{say(field.excludes ? 'rules.select.none' : 'rules.select')}</option>{/if}
      {#each choices as c (c.id)}<option value={c.id}>{c.name[chosen.language]}</option>{/each}
    </select>
    {#if field.id === 'grid'}<p class="quiet hint">{say(choices.length ? 'rules.select.grids.more' : 'rules.select.grids')}</p>{/if}
  {:else}
    <label for="{id}-input">{label}</label>
    <input
      id="{id}-input"
      type={field.kind === 'time' ? 'time' : 'text'}
      inputmode={field.kind === 'number' ? 'numeric' : undefined}
      maxlength="4000"
      {value}
      placeholder={field.kind === 'number' ? placeholder : ''}
      aria-invalid={notice !== undefined}
      aria-describedby={notice}
      oninput={(e) => type(e.currentTarget.value)}
      onchange={check}
    />
  {/if}
  {#if wrong}<p {id} role="alert" class="notice">{wrong.what[chosen.language]}</p>{/if}
</div>

<style>
  .wide {
    grid-column: 1 / -1;
  }
  label[for] {
    margin-bottom: 5px;
  }
  .ticks {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(130px, 100%), 1fr));
    gap: 0 10px;
  }
  .choice {
    gap: 8px;
  }
  .hint {
    font-size: 0.9em;
  }
  .hint,
  .notice {
    margin-top: 6px;
  }
</style>
