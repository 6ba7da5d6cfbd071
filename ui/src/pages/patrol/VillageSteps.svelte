<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { isCommitted, participationOf } from '../../lib/incident/participation';
  import { isAskedToMediate, openReferrals } from '../../lib/incident/village';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import { askedWords, levelReason, upReasons } from '../../words/village';
  import { say } from '../../words/words.svelte';
  import { heldFor, sendUnlessUndone } from './closing.svelte';
  import Settling from './Settling.svelte';
  import { isPaperwork } from './small';
  import SupportButton from './SupportButton.svelte';

  // A small matter that the village settles itself: one takes it, and either settles it or hands it to the township. Who sees
  // at once that it is not for the village hands it up without taking it.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  // The form belongs to one incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`village.up.${i.id}`, { reason: '' });
  let handing = $state<'' | 'why' | 'words'>('');
  const part = $derived(participationOf(i, desk.session.person?.id));
  const taken = $derived(isCommitted(part));
  /** The village may be told anew after it handed the matter up. */
  const told = $derived(i.turns?.filter((t) => t.first).pop()?.at ?? '');
  const handed = $derived(part.step === 'released' && (i.mine?.at ?? '') > told);
  const mediates = $derived(isAskedToMediate(i, desk.session.person));
  const held = $derived(Boolean(heldFor(desk, i.id)));
  /** A department has answered, and the answer may be wrong. */
  const disputes = $derived(taken && !i.offered && openReferrals(i).some((d) => d.step === 'answered'));

  function hand(reason: string): void {
    draft.sent(desk.do(i.id, { kind: 'returned', reason }));
    handing = '';
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    hand(draft.value.reason.trim());
  }
</script>

{#if handing === 'why'}
  <p>{say('village.up.why')}</p>
  <div class="why">
    {#each upReasons as r (r)}<button type="button" onclick={() => hand(r)}>{levelReason(r)}</button>{/each}
    <button type="button" onclick={() => (handing = 'words')}>{say('village.up.other')}</button>
  </div>
  <button type="button" class="plain" onclick={() => (handing = '')}>{say('app.back')}</button>
{:else if handing}
  <form onsubmit={submit}>
    <label>{say('village.up.other')} <input bind:value={draft.value.reason} required autocomplete="off" /><LengthLimit text={draft.value.reason} most={200} /></label>
    <button type="submit" class="act">{say('village.up')}</button>
    <button type="button" class="plain" onclick={() => (handing = 'why')}>{say('app.back')}</button>
  </form>
{:else}
  {#if taken}<Settling {desk} incident={i} />
  {:else if !i.offered || (handed && !i.coming)}<p role="status">{say('village.handed')}</p>
  {:else}
    <p class="quiet">{mediates ? say('work.mediator.wanted') : i.coming ? say('village.taken') : askedWords(i, clock.now)}</p>
    <button type="button" class="act" onclick={() => void desk.do(i.id, { kind: 'accepted' })}>{say('village.take')}</button>
  {/if}
  <div class="pair">
    {#if disputes}<button type="button" class="plain" disabled={held} onclick={() => sendUnlessUndone(desk, i.id, say('work.unfixed'), [{ kind: 'returned', reason: 'unfixed' }])}>{say('work.unfixed')}</button>
    {:else if taken || (i.offered && !(i.coming || handed))}<button type="button" class="plain" disabled={held} onclick={() => (handing = 'why')}>{say('village.up')}</button>{/if}
    {#if taken && !isPaperwork(i)}<SupportButton {desk} incident={i} />{/if}
  </div>
{/if}

<style>
  button {
    width: 100%;
    min-height: 56px;
  }
  .act {
    min-height: 72px;
    font-size: 22px;
  }
  .pair {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: 1fr;
    gap: 8px;
  }
  .pair > :global(button) {
    padding: 4px 8px;
    line-height: 1.2;
  }
  .why {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
    margin: 8px 0;
  }
</style>
