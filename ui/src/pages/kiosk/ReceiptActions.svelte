<script lang="ts">
  import type { Category, Action, Shown } from '../../lib/api/api';
  import { isAppointment } from '../../lib/county/categories';
  import { clock } from '../../lib/time/clock.svelte';
  import { mayMessage, ownConversation } from '../../lib/talk/conversation.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { descriptionLines } from '../../lib/county/description';
  import { lastOf } from '../../lib/browser/last';
  import { eventsOf, onItsWay, ownRequests, waiting } from '../../lib/talk/endrequests';
  import { dangerNote } from '../../lib/talk/redbutton';
  import type { Item } from '../../lib/outbox/outbox.svelte';
  import type { Service } from '../../lib/county/services';
  import { formatVoice } from '../../lib/sound/voice';
  import Photo from '../../parts/Photo.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import { lastSeenWords } from '../../words/lastseen';
  import { say } from '../../words/words.svelte';
  import { isOver } from './headline';
  import Numbers from './Numbers.svelte';
  import { isSettled } from './press';
  import ReceiptTalk from './ReceiptTalk.svelte';
  import ReceiptVerdict from './ReceiptVerdict.svelte';
  import { lacksPlace } from './whereabouts';
  import WhereRow from './WhereRow.svelte';
  import WayRow from '../../parts/WayRow.svelte';

  // What the reporter can do now: call an emergency number first, then add what helpers need, then the rest.
  const {
    desk,
    id,
    i,
    other,
    category,
    offers,
    station,
    services,
    brief,
    open,
  }: {
    desk: Desk;
    id: string;
    i: Shown | undefined;
    /** The other alert of the same press of the red button. */
    other: Shown | undefined;
    category: Category | undefined;
    /** The report's note can be made the description. */
    offers: boolean;
    /** The name of the station at which it was raised. */
    station: string;
    /** The numbers that have not been called yet. */
    services: Service[];
    /** A question stands above: details can wait. */
    brief: boolean;
    open: (what: string) => void;
  } = $props();

  /** Whether the station accepts this kind of action from here; a button that would be refused is not shown. */
  const may = (kind: Action['kind']): boolean => i?.may?.includes(kind) ?? false;
  const isDetail = ({ body }: Item): boolean => 'kind' in body && (body.kind === 'asked' || (body.kind === 'note' && body.words !== dangerNote));

  const status = $derived(i?.goes_on?.status ?? i?.status);
  const closed = $derived(i ? isOver(i) : false);
  const alarm = $derived(category?.alarm !== false);
  const ringing = $derived(alarm && !closed && i?.alarm.open !== false);
  const judgeable = $derived(closed && status !== 'void' && status !== 'cancelled' && !i?.mine?.rated && !i?.goes_on?.rated && may('rated'));
  const described = $derived(descriptionLines(category, i?.description?.answers, Boolean(i?.chase)));
  const helpersSee = $derived(category?.asks?.some((q) => q.public) ?? false);
  /** Actions sent from this page, until the station shows them. */
  const items = $derived(desk.outbox.items.filter((x) => x.state !== 'refused' && (x.incident === id || x.path.includes(id))));
  const sent = $derived(items.map((x) => ('kind' in x.body ? x.body : undefined)));
  const requests = $derived(ownRequests(i));
  const standing = $derived(waiting(requests));
  const sending = $derived(onItsWay(desk.outbox.items, id, standing.length ? 'end_withdrawn' : 'cancel_requested'));
  const asked = $derived(Boolean(standing[0] ?? sending ?? i?.mine?.cancel_reason));
  /** A mistake in one alert of a press leaves the receipt to the other, which must then offer to take it back. */
  const undoable = $derived([i, other].flatMap((o) => (o?.may?.includes('end_withdrawn') && waiting(ownRequests(o)).length ? [o] : [])));
  const goesOn = $derived(!closed && (i?.mine?.merged_into ? !i.goes_on?.outcome : !i?.alarm.ended_at));
  let confirming = $state<'found' | 'mistake' | 'fine'>();
  /** The verdict sent from this page. If the station still asks for one a minute after taking it, that was an earlier round's. */
  const verdict = $derived.by(() => {
    void clock.now;
    const stands = (x: Item): boolean => x.state !== 'taken' || !judgeable || Date.now() - x.made < 60_000;
    return items.flatMap((x) => ('kind' in x.body && x.body.kind === 'rated' && stands(x) ? [x.body.satisfaction] : [])).pop();
  });
  const phoned = $derived(sent.some((b) => b?.kind === 'caller_given'));
  /** The latest details from this page that the receipt does not show. */
  const added = $derived(lastOf(desk.outbox.items.filter((x) => x.path.includes(id) && isDetail(x))));
  const answers = $derived(sent.reduce<Record<string, string>>((all, b) => (b?.kind === 'described' ? { ...all, ...b.answers } : all), i?.description?.answers ?? {}));
  const conversation = $derived(alarm ? undefined : ownConversation(i));
  /** Where there is a conversation, it is the one way to write. */
  const talks = $derived(Boolean(conversation) && mayMessage(i));
  /** Questions that the form of the report has not pressed for. */
  const questions = $derived(!category?.books && category?.id !== 'errand' && category?.asks?.some((q) => !q.chooses && !q.post?.length));
  const adds = $derived(!closed && !brief && !talks && may('note'));
  const asksSeen = $derived(!closed && !brief && may('last_seen'));
  const asksWay = $derived(asksSeen && i?.chase?.witnessed && !i.chase.way && may('way_given'));
  const seen = $derived(lastSeenWords(i, desk.county.gridName, clock.now));
  /** The latest answer to that question, until a station has taken it. */
  const unsent = $derived(desk.outbox.items.filter((x) => x.path.includes(id) && 'kind' in x.body && x.body.kind === 'last_seen').slice(-1).find((x) => x.state !== 'taken'));
  const unplaced = $derived(lacksPlace(i, category, station, answers));

  /** "All is well" holds for both alerts of a press. A mistake may be the answer alone, so it leaves the other alert standing. */
  function end(): void {
    if (!confirming) return;
    const reason = confirming === 'fine' ? say('kiosk.fine') : confirming;
    if (confirming === 'fine' && other?.may?.includes('cancel_requested') && !isSettled(other)) void desk.do(other.id, { kind: 'cancel_requested', reason });
    void desk.do(id, { kind: 'cancel_requested', reason });
    confirming = undefined;
  }

  function undo(): void {
    for (const o of undoable) void desk.do(o.id, { kind: 'end_withdrawn', requests: eventsOf(waiting(ownRequests(o))) });
  }
</script>

{#if ringing && services.length && may('emergency_called')}
  <div class="row first">
    <Numbers {services} dials={desk.page === 'report'} />
    <button type="button" onclick={() => open('called')}>{say('kiosk.called')}</button>
  </div>
{/if}
<!-- Whoever only misses somebody is asked for the way after the time and place. -->
{#snippet way()}
  {#if i && asksSeen && (i.chase?.witnessed || seen)}{#key i.id}<WayRow {desk} incident={i} reporter />{/key}{/if}
{/snippet}
{#if !i?.chase?.way?.heading}{@render way()}{/if}
{#if adds}
  {#if unplaced && may('described')}{#key id}<WhereRow {desk} {id} {category} {station} {answers} />{/key}{/if}
  {#if i?.mine?.say_again}<p class="notice" role="status">{say('lost.again')}</p>{/if}
  <div class="row">
    {#if i?.description?.photo}<Photo photos={desk.photos} hash={i.description.photo} onCard />{/if}
    <p>
      {#if offers}<strong>{say('kiosk.offer')}</strong>
      {:else if described.length}<strong>{described.join(' · ')}</strong> <small class="quiet">{say('kiosk.seen')}</small>
      {:else if helpersSee || !added}<strong>{say(i?.chase ? 'kiosk.ask.person' : helpersSee ? 'kiosk.ask.public' : 'kiosk.ask')}</strong>{/if}
      {#if added?.state === 'taken'}<span class="fine" role="status">{say('kiosk.add.sent')}</span>{:else if added}<SentMark item={added} />{/if}
    </p>
    <button type="button" class:act={offers || !described.length || !asksSeen} onclick={() => open('add')}>{say(offers ? 'kiosk.offer.open' : described.length ? 'kiosk.ask.change' : 'kiosk.add')}</button>
  </div>
{/if}
{#if asksSeen}
  <div class="row">
    <p><strong>{seen || say('lastseen.ask')}</strong> {#if unsent}<SentMark item={unsent} />{/if}</p>
    <button type="button" class:act={!seen && described.length > 0} onclick={() => open('seen')}>{say(seen ? 'lastseen.change' : 'lastseen.answer')}</button>
  </div>
{/if}
<!-- Once answered, it makes room for the other questions. -->
{#if i?.chase?.way?.heading}{@render way()}{/if}
{#if adds}
  {#if phoned}
    <p class="fine" role="status">{say('kiosk.callback.done')}</p>
  {:else if may('caller_given') && (!(unplaced || asksSeen) || desk.page === 'report')}
    <!-- A kiosk has room for one of these questions. -->
    <div class="row">
      <p><strong>{say('kiosk.callback')}</strong></p>
      <button type="button" onclick={() => open('phone')}>{say('kiosk.callback.give')}</button>
    </div>
  {/if}
{/if}
{#if verdict && closed}<p class="fine" role="status">{say(verdict === 'unsatisfied' ? 'talk.verdict.unsatisfied' : 'book.thanks')}</p>{:else if judgeable}<ReceiptVerdict {desk} {id} />{/if}
{#if i && conversation}
  <ReceiptTalk {desk} {i} {conversation} open={talks && !closed} giveNumber={may('caller_given') ? () => open('ring') : undefined} />
  {#if phoned && talks && !closed && !conversation.may_ring}<p class="fine" role="status">{say('kiosk.callback.done')}</p>{/if}
{/if}
<div class="acts" class:pinned={ringing && i?.chase && !asksWay && desk.page === 'kiosk'}>
  {#if sending}
    <p role="status"><SentMark item={sending} /></p>
  {:else if asked && goesOn}
    <p class="fine" role="status">{say(standing.some((q) => q.found) ? 'kiosk.found.done' : 'kiosk.false.done')}</p>
  {:else if requests.length && goesOn}
    <p class="notice" role="status">{say(lastOf(requests)?.found ? 'ending.declined.found' : 'ending.declined')}</p>
  {/if}
  {#if !closed && confirming}
    <!-- Not a dialog, which would cover the red button. -->
    <strong role="alert">{say(`ending.ask.${confirming}`)}</strong>
    <button type="button" class="act" onclick={end}>{say(`ending.yes.${confirming}`)}</button>
    <button type="button" onclick={() => (confirming = undefined)}>{say('app.back')}</button>
  {:else if !closed}
    {#if undoable.length && !sending}<button type="button" onclick={undo}>{say('ending.undo')}</button>{/if}
    {#if !asked && alarm && may('cancel_requested')}
      {#if category?.search}<button type="button" onclick={() => (confirming = 'found')}>{say('kiosk.found')}</button>
      {:else}<button type="button" onclick={() => (confirming = 'fine')}>{say('kiosk.fine')}</button>{/if}
    {/if}
    {#if asksSeen && !phoned && desk.page !== 'report' && may('caller_given')}<button type="button" onclick={() => open('phone')}>{say('kiosk.callback.give')}</button>{/if}
    {#if talks && questions && may('asked')}<button type="button" onclick={() => open('add')}>{say('talk.questions')}</button>{/if}
    {#if may('note') && !talks}<button type="button" onclick={() => open('photo')}>{say(desk.county.knows(formatVoice) ? 'voice.add' : 'photo.add')}</button>{/if}
    {#if isAppointment(category) && may('wished')}
      <button type="button" onclick={() => open('move')}>{say('book.move')}</button>
      <button type="button" class="plain" onclick={() => open('cancel')}>{say('book.cancel')}</button>
    {:else if !asked && may('cancel_requested')}
      <button type="button" class="plain" onclick={() => (confirming = 'mistake')}>{say('kiosk.false')}</button>
    {/if}
  {/if}
</div>

<style>
  .row {
    display: flex;
    align-items: center;
    gap: 18px;
    padding: 6px 6px 6px 22px;
    border-radius: 16px;
    background: var(--chosen);
  }
  .row p {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .row button {
    flex: none;
    background: var(--panel);
  }
  .row .act {
    background: var(--act);
  }
  .row :global(.thumb img) {
    width: 60px;
    height: 60px;
  }
  .first {
    background: var(--honey-soft);
  }
  .fine {
    color: var(--fine);
    font-weight: 700;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 12px;
  }
  /* "Found" stays in sight, however many people come. */
  .pinned {
    position: sticky;
    bottom: 0;
    background: var(--panel);
    box-shadow: 0 -6px var(--panel), 0 14px var(--panel);
  }
  .acts p {
    flex-basis: 100%;
  }
  .acts button {
    flex: 1 1 auto;
    min-height: 64px;
  }
  .acts .plain {
    flex: 0 1 auto;
  }
</style>
