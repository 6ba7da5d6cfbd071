<script lang="ts">
  import { descriptionLines } from '../../lib/county/description';
  import { byArrival } from '../../lib/geo/eta';
  import { clock } from '../../lib/time/clock.svelte';
  import { dangerNote } from '../../lib/talk/redbutton';
  import Photo from '../../parts/Photo.svelte';
  import Written from '../../parts/Written.svelte';
  import { lastSeenWords } from '../../words/lastseen';
  import { wayWords } from '../../words/phrases';
  import { arrivalWords } from '../../words/positions';
  import { say } from '../../words/words.svelte';
  import { nameOf } from './coming';
  import type { Reported } from './reported.svelte';

  // When nothing is left to ask: what helpers have been told, what was sent, and who is coming.
  const { r }: { r: Reported } = $props();

  const i = $derived(r.incident);
  const told = $derived([...descriptionLines(r.category, i?.description?.answers, Boolean(i?.chase)), lastSeenWords(i, r.desk.county.gridName, clock.now), wayWords(i?.chase?.way ?? {})].filter(Boolean));
  const taken = $derived(r.items.filter((x) => x.state === 'taken').map((x) => x.body));
  const people = $derived(byArrival((r.worked?.alarm.open && r.worked.responders) || [], clock.now));
</script>

{#if r.ringing && !r.askedToEnd}<h3>{say('receipt.noted')}</h3>{/if}
{#if r.locked}<p>{say('receipt.rate.later')}</p>{/if}
{#if r.ringing && (told.length || i?.description?.photo)}
  <div>
    {#if i?.description?.photo}<Photo photos={r.desk.photos} hash={i.description.photo} onCard />{/if}
    <p><strong>{told.join(' · ')}</strong> <span class="quiet">{say('kiosk.seen')}</span></p>
  </div>
{/if}
{#if !r.closed}
  {#if !r.conversation?.messages?.length && taken.some((b) => b.kind === 'asked' || (b.kind === 'note' && b.words !== dangerNote))}<p class="fine" role="status">{say('kiosk.add.sent')}</p>{/if}
  {#if r.sent.some((b) => b.kind === 'caller_given') && !r.conversation?.may_ring}<p class="fine" role="status">{say('kiosk.callback.done')}</p>{/if}
{/if}
{#if i?.mine?.note}<div><p><span class="quiet">{say('receipt.own')}</span> <Written text={i.mine.note} /></p></div>{/if}
{#each r.called as c (c.service)}<p>{say('kiosk.called.done', { service: c.service })}{c.number ? ` · ${say('kiosk.called.as', { number: c.number })}` : ''}</p>{/each}
{#if people.length}
  <ul>
    {#each people as p, k (k)}<li><strong>{nameOf(p)}</strong> {arrivalWords(p, clock.now, true)}</li>{/each}
  </ul>
{/if}

<style>
  div {
    display: flex;
    gap: 12px;
    overflow-wrap: anywhere;
  }
  div :global(.thumb img) {
    width: 60px;
    height: 60px;
  }
</style>
