<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { ownConversation } from '../../lib/talk/conversation.svelte';
  import { say } from '../../words/words.svelte';
  import AskAddress from './AskAddress.svelte';
  import LetterForm from './LetterForm.svelte';
  import Letters from './Letters.svelte';
  import type { Reported } from './reported.svelte';

  // The reporter's side of the conversation: his address if somebody is to come, the messages, and whether he may be rung.
  const { r, i }: { r: Reported; i: Shown } = $props();

  const c = $derived(r.conversation && ownConversation(i));
  let list = $state<HTMLElement>();

  $effect(() => {
    void [c?.messages?.length, r.items.length];
    if (list) list.scrollTop = list.scrollHeight;
  });
</script>

{#if c}
  {#if r.talks && r.conversation?.asks_address}<AskAddress {r} />{/if}
  <!-- It can scroll, so keys must reach it. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div bind:this={list} class={['list', { some: c.messages?.length }]} role="log" tabindex="0"><Letters desk={r.desk} conversation={c} /></div>
  <LetterForm desk={r.desk} incident={i} conversation={c} open={r.talks} />
  {#if r.talks && r.conversation?.may_ring}
    <p class="ring">{say('talk.ring.may')} <button type="button" onclick={() => void r.tell({ kind: 'messaged', may_ring: false })}>{say('talk.ring.withdraw')}</button></p>
  {/if}
{/if}

<style>
  .list {
    position: relative;
  }
  .some {
    flex: 1 0 4.5em;
    overflow-y: auto;
  }
  .list :global(.mark) {
    font-size: var(--least);
  }
  .ring {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
  }
  button {
    flex: none;
  }
</style>
