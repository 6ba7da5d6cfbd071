<script lang="ts" module>
  import { later } from '../../parts/later.svelte';

  // The head comes with the first view: it says that a report was not sent, also if the link was cut at once.
  const ReceiptCard = later(() => import('./ReceiptCard.svelte'));
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { droppedWords } from '../../lib/outbox/dropped';
  import { lateAfter } from '../../lib/outbox/outbox.svelte';
  import { isTrusted } from '../../lib/session/stationdirectory';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import { plainWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import { deliveryWarning, secondWarning } from './deliverywarning';
  import { ease } from './ease.svelte';
  import { headlineOf } from './headline';
  import ReceiptHead from './ReceiptHead.svelte';
  import { Reported, type Subject } from './reported.svelte';
  import type { Visit } from './visit.svelte';

  // The receipt of a report: whether the police have it, and then one question at a time. It opens after reporting, and later by
  // its number. After the red button it also follows the second alert that the answer raised.
  const { desk, visit, id: firstID, item: firstItem, call, forget }: Subject & { desk: Desk; visit: Visit; /** removes the report from this phone */ forget?: () => void } = $props();

  // A receipt keeps its page.
  // svelte-ignore state_referenced_locally
  const r = new Reported(desk, visit, () => ({ id: firstID, item: firstItem, call }));
  let question = $state('');

  const { id, incident: i, item, into, worked, category, secondCall } = $derived(r);
  const what = $derived([secondCall?.category, call?.category ?? r.first?.category].flatMap((c) => (c ? [plainWords(desk.county.category(c), c)] : [])).join(' · '));
  const lost = $derived((clock.now, desk.feed.downSince > 0 && Date.now() - desk.feed.downSince > lateAfter));
  const headline = $derived(
    headlineOf(into ? i : worked, item, category, desk.feed.state !== 'up', clock.now, {
      into: into && worked,
      policeCut: lost || desk.county.policeCutOff,
      attended: call?.attended ?? secondCall?.attended,
    }),
  );
  const doubt = $derived.by(() => {
    void clock.now;
    if (headline.unsent) return '';
    if (lost) return say('link.lost', { time: timeOf(desk.feed.lastMessageAt || desk.feed.downSince, clock.now) });
    const atPost = isTrusted(desk.county.stationOf(desk.county.station)?.kind);
    const second = r.swapped ? '' : secondWarning(secondCall && visit.itemOf(secondCall), r.second, r.first, Date.now());
    // A headline of trouble has said so already.
    const cut = headline.tone !== 'trouble' && !r.closed && desk.county.policeCutOff ? say('link.no_police') : '';
    return second || deliveryWarning(item, Date.now(), { atPost, over: r.closed }) || cut;
  });
  const dropped = $derived(droppedWords(item, desk.outbox.items));

  /** Incidents that only the police may see are read aloud only on request: the person concerned may stand nearby. */
  const sayable = $derived(!r.alarm || call?.category === 'panic' || category?.wakes.includes('kiosk'));
  $effect(() => {
    const { title, more, coming = '', unsent } = headline;
    const sounding = desk.alarms.ringing.some((a) => !a.aside);
    // The first question comes with the incident, and would cut off a headline that was said before it.
    if (!ease.large || !sayable || !call || sounding || (!i && !unsent)) return;
    const parts = [title, coming, question];
    const fresh = parts.filter((words) => !call.said?.includes(words)).flatMap((words) => (words === title && !coming ? [title, more] : [words]));
    if (!fresh.some(Boolean)) return;
    call.said = parts.join('\n');
    untrack(() => ease.aloud.say(fresh.filter(Boolean).join(chosen.language === 'zh' ? '。' : '. ')));
  });

  // No frame tells a merged report's reporter how the other incident goes on, and each frame replaces what was asked for.
  // The answer may be read aloud, so this goes on in a hidden tab.
  const mergedEvery = 30_000;
  const merged = $derived(Boolean(i?.mine?.merged_into));
  const uninformed = $derived(merged && !i?.goes_on);
  const ask = (): void => void (id && desk.county.loadIncident(desk.client, id).catch(() => undefined));
  $effect(() => {
    if (uninformed) untrack(ask);
  });
  // Where this page sees the other incident too, it need not wait to ask.
  const intoStatus = $derived(into && `${into.status} ${into.alarm.open} ${into.found_said}`);
  $effect(() => {
    if (intoStatus) untrack(ask);
  });
  $effect(() => {
    if (!merged) return;
    const timer = setInterval(ask, mergedEvery);
    return () => clearInterval(timer);
  });

  /** Reopens the form of a refused report with its input. */
  function again(): void {
    if (!call) return;
    const pressed = firstItem && !('kind' in firstItem.body) ? firstItem.body.category : call.category;
    const form = { at: category?.books ? ('booking' as const) : ('report' as const), category: pressed };
    visit.dismiss(call.id); // also removes the data of this receipt
    visit.go(form);
  }
</script>

<section aria-labelledby="receipt">
  <ReceiptHead {r} id={firstID} {headline} {what} />
  {#if doubt}<p class="notice" role="status">{doubt}</p>{/if}
  {#if dropped}<p class="notice" role="status">{dropped}</p>{/if}
  {#if item?.state === 'refused'}
    <button type="button" class="act" onclick={again}>{say('kiosk.again')}</button>
  {:else if id || (call && visit.asks(call))}
    <ReceiptCard {r} forget={id ? forget : undefined} shown={(title) => (question = title)} />
  {/if}
</section>

<style>
  section {
    --least: max(22px, 0.85em);
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: var(--gap);
    min-height: 0;
  }
  .notice {
    padding: 4px 14px;
    font-size: var(--least);
    line-height: 1.25;
  }
  @media (max-width: 600px) {
    section {
      --least: 17px;
      --title: 20px;
      gap: 6px;
    }
  }
</style>
