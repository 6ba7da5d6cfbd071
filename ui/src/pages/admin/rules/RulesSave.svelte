<script lang="ts">
  import { onMount } from 'svelte';
  import type { ConfigLosses, RulesForm } from '../../../lib/api/api';
  import { Problem } from '../../../lib/api/client';
  import { newID } from '../../../lib/browser/ids';
  import { reasonOf } from '../../../words/reason';
  import Dialog from '../../../parts/Dialog.svelte';
  import { chosen, say } from '../../../words/words.svelte';
  import Losses from '../Losses.svelte';
  import RuleClashes from './RuleClashes.svelte';
  import type { RulesDraft } from './rulesdraft.svelte';

  // Says what changes and what is taken away, and puts it in force.
  const { draft, form, close }: { draft: RulesDraft; form: RulesForm; close: () => void } = $props();

  const id = newID();
  let lost = $state.raw<ConfigLosses>();
  let trouble = $state('');
  let busy = $state(false);
  const same = $derived(!form.differences.length);

  onMount(() => void attempt(look));

  async function look(): Promise<void> {
    if (!same || draft.unsaved.file) lost = await draft.losses(form.text);
  }

  async function save(): Promise<void> {
    try {
      await draft.save(id, form.text, lost?.confirm);
      close();
    } catch (e) {
      if (!(e instanceof Problem && e.body.code === 'takes_away')) throw e;
      await look();
      trouble = say('rules.save.more');
    }
  }

  async function attempt(step: () => Promise<void>): Promise<void> {
    [busy, trouble] = [true, ''];
    try {
      await step();
    } catch (e) {
      trouble = e instanceof Problem && e.body.code === 'stale' ? say('rules.save.stale') : reasonOf(e);
    }
    busy = false;
  }
</script>

<Dialog title={say('rules.save.title')} {close}>
  <div class="parts" aria-busy={busy}>
    <ul>
      {#each form.differences as line, k (k)}<li>{line[chosen.language]}</li>{:else}<li>{say('rules.save.same')}</li>{/each}
    </ul>
    <RuleClashes clashes={draft.clashes} />
    {#if lost}
      <Losses losses={lost.losses} />
      <p class="quiet">{say('rules.save.means')}</p>
    {/if}
    {#if trouble}<p role="alert" class="notice">{trouble}</p>{/if}
    <div class="pair">
      {#if lost}
        <button type="button" class="act" disabled={busy} onclick={() => attempt(save)}>{say(busy ? 'admin.sending' : lost.losses.length ? 'rules.save.anyway' : 'rules.save')}</button>
      {:else if trouble}
        <button type="button" onclick={() => attempt(look)}>{say('signin.retry')}</button>
      {:else if busy}
        <p role="status" class="quiet">{say('rules.save.looking')}</p>
      {/if}
      <button type="button" data-first onclick={close}>{say('rules.more')}</button>
    </div>
  </div>
</Dialog>

<style>
  .parts {
    display: grid;
    gap: 12px;
    overflow-wrap: anywhere;
  }
  ul {
    border-radius: 12px;
    background: var(--panel);
  }
  li {
    padding: 8px 14px;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  .notice {
    white-space: pre-line;
  }
  .pair {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  .pair > * {
    flex: auto;
  }
</style>
