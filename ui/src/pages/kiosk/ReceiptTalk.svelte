<script lang="ts">
  import type { Conversation, Shown } from '../../lib/api/api';
  import { outgoing, withOutgoing } from '../../lib/talk/conversation.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import LetterForm from '../../parts/LetterForm.svelte';
  import Letters from '../../parts/Letters.svelte';
  import { say } from '../../words/words.svelte';
  import { isOver } from './headline';

  // The reporter's side of the conversation: his address if somebody is to come, the messages, and whether he may be rung.
  const { desk, i, conversation: c, open, giveNumber }: { desk: Desk; i: Shown; conversation: Conversation; open: boolean; giveNumber: (() => void) | undefined } = $props();

  // The receipt belongs to one report.
  // svelte-ignore state_referenced_locally
  const home = new Draft(`talk.address.${c.report}`, { address: '' });
  let correcting = $state(false);

  const expected = $derived(withOutgoing(c, outgoing(desk.outbox.items, c)));
  const asks = $derived(open && (expected.asks_address || correcting));

  function giveAddress(e: SubmitEvent): void {
    e.preventDefault();
    const address = home.value.address.trim();
    if (address) home.sent(desk.do(i.id, { kind: 'messaged', address }));
    correcting = false;
  }
</script>

{#if asks}
  <form onsubmit={giveAddress}>
    <label>
      <strong>{say('talk.address.ask')}</strong> <small>{say('talk.address.readers')}</small>
      <input bind:value={home.value.address} required={!correcting} autocomplete="off" placeholder={say('talk.address.example')} /><LengthLimit text={home.value.address} most={200} />
    </label>
    <button type="submit" class="act">{say('talk.address.send')}</button>
  </form>
{/if}
<Letters {desk} conversation={c} over={isOver(i)} reporter />
<LetterForm {desk} incident={i} conversation={c} {open} reporter />
{#if open && expected.may_ring}
  <div class="row">
    <p>{say('talk.ring.may')}</p>
    <button type="button" onclick={() => void desk.do(i.id, { kind: 'messaged', may_ring: false })}>{say('talk.ring.withdraw')}</button>
  </div>
{:else if open && giveNumber}
  <div class="row">
    <p>{say('talk.ring.offer')}</p>
    <button type="button" onclick={giveNumber}>{say('kiosk.callback.give')}</button>
  </div>
{/if}
{#if open && !asks && c.messages?.some((m) => m.gave_address)}<button type="button" class="plain" onclick={() => (correcting = true)}>{say('talk.address.correct')}</button>{/if}

<style>
  form,
  .row {
    display: flex;
    align-items: center;
    gap: 12px;
  }
  form {
    flex-wrap: wrap;
    align-items: flex-end;
    padding: 12px 14px;
    border-radius: 16px;
    background: var(--honey-soft);
  }
  label {
    flex: 9 1 260px;
  }
  form button {
    flex: 1 1 auto;
  }
  .row p {
    flex: 1;
    min-width: 0;
  }
</style>
