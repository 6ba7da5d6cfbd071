<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import { clock } from '../lib/time/clock.svelte';
  import { comingVisit, mayMessage, messageIn, outgoing, withOutgoing } from '../lib/talk/conversation.svelte';
  import { isClosed } from '../lib/incident/closed';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { shortNumber } from '../lib/incident/number';
  import { say } from '../words/words.svelte';
  import CallLink from './CallLink.svelte';
  import LetterForm from './LetterForm.svelte';
  import Letters from './Letters.svelte';
  import VisitPicker from './VisitPicker.svelte';
  import Written from './Written.svelte';

  // The workers' side of the conversations with those who reported an incident: one card for each report.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const open = $derived(mayMessage(i) && !isClosed(i));
</script>

{#each i.conversations ?? [] as c (c.report)}
  {@const title = c.report === i.id ? say('talk.title') : `${say('talk.title')} · ${say('thread.merged', { n: shortNumber(c.report) })}`}
  {@const waiting = outgoing(desk.outbox.items, c)}
  {@const caller = i.numbers?.[c.report]}
  {@const shown = open || Boolean(c.messages?.length) || waiting.length > 0}
  <section class:card={shown} class:bare={!shown} aria-label={shown ? title : undefined}>
    {#if shown}
      <h2>{title}</h2>
      {#if c.address}<p>{say('talk.address')} <strong><Written text={c.address} /></strong></p>
      {:else if open && c.asks_address}<p class="quiet">{say('talk.address.awaited')}</p>{/if}
      {#if caller?.number}<p><CallLink number={caller.number} /> {caller.name ?? ''}</p>
      {:else if open}<p class="quiet">{say(!c.may_ring ? 'talk.ring.not' : caller?.lost ? 'talk.ring.lost' : 'desk.caller.elsewhere')}</p>{/if}
      <Letters {desk} conversation={c} over={isClosed(i)} />
    {/if}
    <LetterForm {desk} incident={i} conversation={c} {open} />
    {#if open}<VisitPicker visit={comingVisit(withOutgoing(c, waiting), clock.now)} tell={(body) => void desk.do(i.id, messageIn(i, c, body))} />{/if}
  </section>
{/each}

<style>
  .card {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    padding: 14px;
    border-left: 6px solid var(--honey);
    overflow-wrap: anywhere;
  }
  /* It may still hold words that were not sent. */
  .bare {
    display: contents;
  }
  h2 {
    font-size: 1em;
  }
</style>
