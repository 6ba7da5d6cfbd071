<script lang="ts">
  import type { RuleMistake, RulesForm } from '../../../lib/api/api';
  import { chosen, say } from '../../../words/words.svelte';
  import Confirm from '../Confirm.svelte';
  import RuleClashes from './RuleClashes.svelte';
  import type { RulesDraft } from './rulesdraft.svelte';
  import RulesSave from './RulesSave.svelte';

  // Says what is not saved yet, and what keeps it from being saved.
  const { draft, visit }: { draft: RulesDraft; visit: (m: RuleMistake) => void } = $props();

  /** How often the station is asked while a change waits for the record, in ms. */
  const checkEvery = 2_000;
  /** The form as it was when the admin asked to save it. */
  let saving = $state.raw<RulesForm>();
  let discarding = $state(false);
  const mistakes = $derived(draft.form?.mistakes ?? []);
  const waiting = $derived(draft.unsaved.sent === true && !draft.stale);

  $effect(() => {
    if (!waiting) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const later = (): void => void (timer = setTimeout(() => void draft.check().then(() => timer && later()), checkEvery));
    later();
    return () => (timer = void clearTimeout(timer));
  });

  $effect(() => {
    if (draft.stale) saving = undefined; // the bar says what to do
  });

  async function review(): Promise<void> {
    if ((await draft.check()) && !draft.stale && !mistakes.length) saving = draft.form;
  }

  function discard(): void {
    discarding = false;
    void draft.discard();
  }
</script>

<div aria-live="polite">
  {#if draft.saved}
    <p class="bar done">{say('rules.saved', { n: draft.saved })}</p>
  {:else if draft.changed}
    <div class="bar">
      {#if draft.stale}
        <p class="notice">
          {say(draft.unsaved.file ? 'rules.stale.file' : 'rules.stale', { n: draft.form?.in_force ?? 0 })}
          {#if !draft.unsaved.file}<button type="button" onclick={() => draft.redo()}>{say('rules.redo')}</button>{/if}
        </p>
      {:else if waiting}
        <p class="notice">{say('rules.waiting')}</p>
      {:else if mistakes.length}
        <ul class="notice">
          {#each mistakes as m, k (k)}
            <li>
              <button type="button" class="plain" onclick={() => visit(m)}>{say('rules.mistake', { where: m.where[chosen.language], what: m.what[chosen.language] })}</button>
              {#if draft.causes(m).length}<button type="button" onclick={() => draft.takeBack(m)}>{say('rules.back')}</button>{/if}
            </li>
          {/each}
        </ul>
      {:else}
        <RuleClashes clashes={draft.clashes} />
      {/if}
      {#if !waiting}
        <div class="buttons">
          <strong>{mistakes.length ? say('rules.wrong', { n: mistakes.length }) : draft.unsaved.file ? say('rules.unsaved.file', { file: draft.unsaved.file }) : say('rules.unsaved')}</strong>
          <button type="button" class="plain" disabled={!draft.unsaved.edits.length} onclick={() => draft.undo()}>{say('rules.undo')}</button>
          <button type="button" class="plain" onclick={() => (discarding = true)}>{say('rules.discard')}</button>
          {#if !draft.stale}<button type="button" class="act" onclick={review}>{say('rules.review')}</button>{/if}
        </div>
      {/if}
    </div>
  {/if}
</div>
{#if saving}<RulesSave {draft} form={saving} close={() => (saving = undefined)} />{/if}
{#if discarding}
  <Confirm title={say('rules.discard')} yes={say('rules.discard')} no={say('rules.more')} agree={discard} close={() => (discarding = false)}>
    <p>{say('rules.discard.means')}</p>
  </Confirm>
{/if}

<style>
  .bar {
    display: grid;
    gap: 8px;
    padding: 10px 18px;
    border-top: 1px solid var(--line);
    background: var(--panel);
  }
  .buttons {
    align-items: center;
    justify-content: flex-end;
    gap: 4px;
  }
  strong {
    flex: 1 1 12em;
    overflow-wrap: anywhere;
  }
  .buttons .plain {
    padding: 8px 10px;
  }
  ul {
    max-height: 20vh;
    overflow-y: auto;
    padding: 4px 6px;
  }
  li {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  li .plain {
    flex: 1;
    padding: 4px 8px;
    color: inherit;
    font-weight: 400;
    text-align: left;
    overflow-wrap: anywhere;
  }
</style>
