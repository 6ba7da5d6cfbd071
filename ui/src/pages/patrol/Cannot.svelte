<script lang="ts">
  import { Draft } from '../../lib/outbox/draft.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import ReferForm from '../../parts/ReferForm.svelte';
  import StepBar from '../../parts/StepBar.svelte';
  import { departments } from '../../words/roles.svelte';
  import { levelReason, upReasons } from '../../words/village';
  import { chosen, say, type Key } from '../../words/words.svelte';
  import { mayAskMediator } from './AskMediator.svelte';
  import { hasAgreement } from './closing.svelte';
  import type { Task } from './task.svelte';

  // Whom to ask when a small matter is too much: a mediator, a department or the township.
  const { task }: { task: Task } = $props();

  /** How many departments are named as examples. */
  const named = 3;

  const { desk, incident: i, close } = $derived(task);
  // The form belongs to one incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`village.up.${i.id}`, { reason: '' });
  const mediator = $derived(mayAskMediator(desk, i));
  /** Anything but a quarrel mostly needs a department, so they stand in the sheet itself. */
  const lists = $derived(task.refers && !hasAgreement(i, task.category));
  // svelte-ignore state_referenced_locally
  let handing = $state<'' | 'why' | 'words'>(mediator || task.refers ? '' : 'why');

  function askMediator(): void {
    void desk.do(i.id, { kind: 'mediator_asked' });
    close();
  }

  function hand(reason: string): void {
    draft.sent(desk.do(i.id, { kind: 'returned', reason }));
    close();
  }
</script>

{#snippet choice(name: Key, means: string, onclick: () => void)}
  <button type="button" class="plain choice" {onclick}><span><strong>{say(name)}</strong> <span class="quiet">{means}</span></span><span class="quiet" aria-hidden="true">›</span></button>
{/snippet}

<Dialog title={say(handing ? 'village.up.why' : 'work.cannot.ask')} {close}>
  {#if handing === 'why'}
    <StepBar>
      {#each upReasons as r (r)}<button type="button" onclick={() => hand(r)}>{levelReason(r)}</button>{/each}
      <button type="button" onclick={() => (handing = 'words')}>{say('village.up.other')}</button>
    </StepBar>
  {:else if handing}
    <form onsubmit={(e) => (e.preventDefault(), hand(draft.value.reason.trim()))}>
      <label>{say('village.up.other')} <input bind:value={draft.value.reason} required autocomplete="off" /><LengthLimit text={draft.value.reason} most={200} /></label>
      <button type="submit" class="act">{say('village.up')}</button>
    </form>
  {:else}
    <div class="card">
      {#if mediator}{@render choice('work.mediator', say('work.mediator.means'), askMediator)}{/if}
      {#if task.refers && !lists}
        {const names = $derived(departments().slice(0, named).map((d) => d.name[chosen.language]).join(say('village.and')))}
        {@render choice('refer.button', departments().length > named ? say('work.refer.means', { names }) : names, () => (task.sheet = 'refer'))}
      {/if}
      {@render choice('village.up', say('work.up.means'), () => (handing = 'why'))}
    </div>
    {#if lists}<ReferForm {desk} incident={i} done={close} />{/if}
  {/if}
  <button type="button" class="plain again" onclick={close}>{say('work.cannot.again')}</button>
</Dialog>

<style>
  .card {
    margin-bottom: 12px;
  }
  .choice {
    justify-content: space-between;
    width: 100%;
    min-height: 80px;
    border-radius: 0;
    font-weight: 400;
    text-align: left;
  }
  .choice:not(:first-child) {
    border-top: 1px solid var(--line);
  }
  strong {
    display: block;
    font-size: 21px;
  }
  .again {
    width: 100%;
    min-height: 56px;
    font-size: 20px;
  }
</style>
