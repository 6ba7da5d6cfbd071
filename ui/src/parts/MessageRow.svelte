<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { isClosed } from '../lib/incident/closed';
  import { may } from '../lib/incident/decisions';
  import { isFind } from '../lib/talk/endrequests';
  import type { Entry } from '../lib/talk/messages';
  import { clock } from '../lib/time/clock.svelte';
  import { timeOf } from '../lib/time/times';
  import { textsHere } from '../words/texts';
  import { say } from '../words/words.svelte';
  import OrderReceipt from './OrderReceipt.svelte';
  import Photo from './Photo.svelte';
  import StrikeOut from './StrikeOut.svelte';
  import Voice from './Voice.svelte';
  import Written from './Written.svelte';

  // One message: when, who and to whom, then its words, photos and recordings.
  const { desk, incident: i, entry: m, latestOrder }: { desk: Desk; incident: Shown; entry: Entry; latestOrder: boolean } = $props();

  const minuteOf = (at: string): string => timeOf(at, clock.now).replace(/:\d\d$/, '');
  const seenBefore = $derived(m.seenAt && Date.parse(m.at) - Date.parse(m.seenAt) >= 60_000 ? minuteOf(m.seenAt) : '');
  const editsCard = $derived(desk.page === 'dispatch' && !isClosed(i) && may(i, 'card_updated'));

  /** Shows a photo to everybody who is called. */
  function putOnCard(photo: string): void {
    void desk.decide(i, { kind: 'card_updated', card: { ...textsHere(i.card ?? {}), photo } });
  }
</script>

<li>
  <div class="head">
    <p class="quiet"><time class="figures" datetime={m.at}>{minuteOf(m.at)}</time> {m.head.filter(Boolean).join(say('messages.comma'))}</p>
    {#if m.kind === 'clue'}<StrikeOut {desk} incident={i} clue={m.event} own={m.own} />{/if}
    {#if latestOrder}<OrderReceipt {desk} incident={i} />{/if}
  </div>
  <p class="words">
    {#if m.kind === 'clue'}<strong class="seen">{seenBefore} {say(isFind(i, m.event) ? 'kind.found_reported' : 'messages.seen')}</strong>
    {:else if m.kind === 'not_here'}<strong>{say('kind.clue.unseen')}</strong>{/if}
    {#each m.facts ?? [] as fact (fact)}<strong class="fact">{fact}</strong>{/each}
    <Written text={m.words} />
  </p>
  {#each m.photos as hash (hash)}<Photo photos={desk.photos} {hash} card={editsCard ? putOnCard : undefined} onCard={hash === i.card?.photo} />{/each}
  {#each m.voices as hash (hash)}<Voice photos={desk.photos} {hash} />{/each}
</li>

<style>
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 8px;
  }
  .quiet {
    flex: 1 1 auto;
  }
  /* A full-size target that takes the height of one line. */
  .head > :global(.plain) {
    position: relative;
    margin: -11px 0;
    padding: 0;
    font-weight: 400;
  }
  .words {
    font-size: 1.07em;
  }
  .seen {
    color: var(--g2);
  }
  .fact {
    margin-right: 0.4em;
  }
</style>
