<script lang="ts">
  import type { Conversation, Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { isClosed } from '../lib/incident/closed';
  import { reporterName } from '../lib/talk/audiences';
  import { mayMessage } from '../lib/talk/conversation.svelte';
  import { say } from '../words/words.svelte';
  import CallLink from './CallLink.svelte';
  import Written from './Written.svelte';

  // How to reach the person who made one report: the address, the number, a message.
  const { desk, incident: i, conversation: c, write }: { desk: Desk; incident: Shown; conversation: Conversation; write: () => void } = $props();

  const open = $derived(mayMessage(i) && !isClosed(i));
  const who = $derived(reporterName(desk, i, c));
  const caller = $derived(i.numbers?.[c.report]);
  /** A phone has the number of the incident's own reporter at the top. */
  const rings = $derived(desk.page !== 'patrol' || c.report !== i.id);
</script>

{#if open || c.address || (rings && caller?.number)}
  <section aria-label={who}>
    {#if c.address}<p>{say('talk.address')} <strong><Written text={c.address} /></strong></p>
    {:else if open && c.asks_address}<p class="quiet">{say('talk.address.awaited')}</p>{/if}
    {#if rings && caller?.number}<p><CallLink number={caller.number} /> {caller.name ?? ''}</p>
    {:else if open && !caller?.number}<p class="quiet">{say(!c.may_ring ? 'talk.ring.not' : caller?.lost ? 'talk.ring.lost' : 'desk.caller.elsewhere')}</p>{/if}
    {#if open}<button type="button" class="plain" onclick={write}>{say('messages.write', { who })}</button>{/if}
  </section>
{/if}

<style>
  section {
    margin-top: 8px;
    padding-top: 8px;
    border-top: 1px solid var(--line);
  }
  button {
    padding: 0;
  }
</style>
