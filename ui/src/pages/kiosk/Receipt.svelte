<script lang="ts">
  import { untrack } from 'svelte';
  import ProposalState from '../../bulletin/ProposalState.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft, saveDraft } from '../../lib/outbox/draft.svelte';
  import { pointOf } from '../../lib/geo/geo';
  import { numberOf, readable } from '../../lib/incident/number';
  import { isUntaken } from '../../lib/incident/uptake';
  import type { Item } from '../../lib/outbox/outbox.svelte';
  import { servicesFor } from '../../lib/county/services';
  import { policeRoles } from '../../lib/session/session.svelte';
  import { isTrusted } from '../../lib/session/stationdirectory';
  import LastSeenForm from '../../parts/LastSeenForm.svelte';
  import NearbyList from '../../parts/NearbyList.svelte';
  import Responders from '../../parts/Responders.svelte';
  import { droppedWords } from '../../lib/outbox/dropped';
  import { categoryWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import { deliveryWarning, secondWarning } from './deliverywarning';
  import { attendedHeadline, headlineOf, isOver } from './headline';
  import type { Shown } from '../../lib/api/api';
  import { ease } from './ease.svelte';
  import Numbers from './Numbers.svelte';
  import { callsOf, isSettled, secondLeads, withResponders } from './press';
  import ReceiptQuestion from './ReceiptQuestion.svelte';
  import ReceiptActions from './ReceiptActions.svelte';
  import ReadAloud from './ReadAloud.svelte';
  import ReceiptForm from './ReceiptForm.svelte';
  import DetailsForm from './DetailsForm.svelte';
  import { keptNote, soughtQuestion } from './sought';
  import type { Call, Visit } from './visit.svelte';

  // The receipt for a reported incident: who is coming, what to do now, and more. It opens after reporting, and later by
  // its number. After the red button it also asks the one question, and follows the second alert that the answer raised.
  const { desk, visit, id: firstID, item: firstItem, call }: { desk: Desk; visit: Visit; id?: string | undefined; item?: Item | undefined; call?: Call } = $props();

  // The receipt belongs to one report.
  // svelte-ignore state_referenced_locally
  const open = new Draft(`kiosk.receipt.${call?.id ?? firstID}`, { doing: '' });

  const first = $derived(desk.county.incidents.get(firstID ?? '') as Shown | undefined);
  const secondCall = $derived(call && visit.secondOf(call));
  const secondItem = $derived(secondCall && visit.itemOf(secondCall));
  const second = $derived(secondCall && visit.shownOf(secondCall));
  const swapped = $derived(secondLeads(first, second));
  /** The incident that the buttons act on, and the other one of the same press. */
  const [i, other] = $derived(swapped ? [second, first] : [first, second]);
  const id = $derived(swapped ? second?.id : firstID);
  const item = $derived(swapped ? secondItem : firstItem);
  const into = $derived(desk.county.incidents.get(i?.mine?.merged_into ?? ''));
  const category = $derived(desk.county.category(i?.category ?? call?.category ?? ''));
  const names = $derived([secondCall?.category, first?.category ?? call?.category].flatMap((c) => (c ? [categoryWords(desk.county.category(c), c)] : [])));
  /**
   * How many devices the alarm has reached. The waves can be added up, because each one calls only people not called
   * before.
   */
  const reached = $derived([...desk.county.receipts].reduce((sum, [name, r]) => sum + (id && name.startsWith(`${id}/`) ? r.reached : 0), 0));
  const dropped = $derived(droppedWords(item, desk.outbox.items));
  /** The incident that responders come to. */
  const worked = $derived(withResponders(into ?? i, other));
  const headline = $derived(attendedHeadline(worked, call?.attended ?? secondCall?.attended) ?? headlineOf(into ? i : worked, item, category, reached, desk.feed.state !== 'up', clock.now, into && worked));
  /** The post has a press of the red button if it has either of its alerts. Lesser alarms are not waiting for the post. */
  const uptake = $derived([worked, other].some((x) => x?.uptake === 'taken') ? 'taken' : worked && isUntaken(worked) && 'waiting');
  const atPost = $derived(isTrusted(desk.county.stationOf(desk.session.station)?.kind));
  const doubt = $derived(headline.unsent ? '' : (clock.now, deliveryWarning(item, Date.now(), { atPost, over: Boolean(i && isOver(i)) }) || (swapped ? '' : secondWarning(secondItem, second, first, Date.now()))));
  const responders = $derived((worked?.alarm.open && worked.responders) || []);
  const searching = $derived(responders.some((p) => p.searches));
  /** A witness has questions to answer, and a search has many people: the headline counts them, and the leader or the police are named. */
  const people = $derived(responders.filter((p) => p.leads || (!searching && (!worked?.chase?.witnessed || policeRoles.includes(p.role ?? '')))));
  /** What the reporter wrote for the police, while the searchers do not know whom to look for. */
  const offer = $derived.by(() => {
    void visit.turn;
    const q = soughtQuestion(category);
    return call && q && !(into ?? i)?.description?.answers?.[q.id] ? keptNote(call.id) : '';
  });
  const pin = $derived(call?.sealed ? '' : call?.pin);
  /** On an alarm's receipt the help comes first, and no button may move when the PIN comes or goes. */
  const pinFirst = $derived(Boolean(pin) && category?.alarm === false && !(i && isOver(i)));
  /** Whoever finds a receipt open must not rate the work. */
  const locked = $derived(call?.left && i && isOver(i));
  const asking = $derived(Boolean(call && visit.asks(call)));

  /** Calls to emergency numbers, with those that are still on their way to the station. */
  const called = $derived(callsOf([first, second], desk.outbox.items));
  const services = $derived(servicesFor([secondCall && !isSettled(second) ? desk.county.category(secondCall.category) : undefined, category]));
  const uncalled = $derived(services.filter((s) => !called.some((c) => c.service === s)));

  /** Incidents that only the police may see are read aloud only on request: the person concerned may stand nearby. */
  const sayable = $derived(category?.alarm === false || call?.category === 'panic' || category?.wakes.includes('kiosk'));
  $effect(() => {
    const { title, more, unsent } = headline;
    const sounding = desk.alarms.ringing.some((r) => !r.aside);
    if (!ease.large || !sayable || !call || sounding || (!id && !unsent) || call.said === title) return;
    call.said = title;
    untrack(() => ease.aloud.say(`${title}${chosen.language === 'zh' ? '。' : '. '}${more}${asking ? ` ${say('press.question')}` : ''}`));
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

  const close = (): void => open.clear();

  /** Reopens the form of a refused report with its input. */
  function again(): void {
    if (!call) return;
    const form = { at: category?.books ? ('booking' as const) : ('report' as const), category: call.category };
    visit.dismiss(call.id); // also removes the data of this receipt
    visit.go(form);
  }

  function done(): void {
    // The next person at a kiosk may have seen the number.
    if (desk.page === 'kiosk') for (const form of ['talk.words', 'talk.address', 'talk.verdict', 'kiosk.caller']) saveDraft(`${form}.${id}`, undefined);
    if (call) visit.dismiss(call.id);
    else visit.home();
  }
</script>

<section class="card" aria-labelledby="receipt">
  <header>
    <div aria-live="polite">
      <p class="quiet what">
        <span>{names.join(' · ')}</span>
        {#if uptake}<strong>{say(`kiosk.uptake.${uptake}`)}</strong>{/if}
        {#if firstID}<span class="number">{say('book.number')} <strong class="figures">{readable(numberOf(firstID))}</strong></span>{/if}
        {#if pin}<span class="pin unsaid">{say('book.pin')} <strong class="figures">{pin}</strong></span>{/if}
      </p>
      {#if pinFirst}<p class="keep">{say('book.keep.pin')}</p>{/if}
      <h2 id="receipt">{headline.title}</h2>
      {#if headline.more}<p class="more">{headline.more}</p>{/if}
    </div>
    <ReadAloud />
    <button type="button" class="plain done" onclick={done}>{say('kiosk.done')} <small>{say('kiosk.done.home')}</small></button>
  </header>
  <!-- While the question is open the headline alone says who comes: its buttons must not move under a finger. -->
  {#if people.length && worked?.wanted && !open.value.doing && !asking}
    <div class="people"><Responders {people} plain /></div>
    {#if !searching}<div class="bar" role="img" aria-label={say('kiosk.wanted', { n: worked.coming, of: worked.wanted })}><i style:width="{Math.min(100, (100 * worked.coming) / worked.wanted)}%"></i></div>{/if}
  {/if}
  <ProposalState {desk} proposal={i?.goes_on?.proposal ?? i?.proposal} />
  {#if doubt}<p class="notice" role="status">{doubt}</p>{/if}
  {#if dropped}<p class="notice" role="status">{dropped}</p>{/if}
  {#if call && asking && !open.value.doing}<ReceiptQuestion categories={desk.county.categories} answer={(a) => visit.answer(call, a)} />{/if}
  {#if headline.unsent}
    <div class="call" class:alone={!asking}><Numbers {services} dials={desk.page === 'report'} /></div>
    {#if item?.state === 'refused'}
      <button type="button" onclick={again}>{say('kiosk.again')}</button>
    {/if}
  {:else if id && open.value.doing === 'add'}
    <DetailsForm {desk} {id} {i} {category} {offer} {close} />
  {:else if open.value.doing === 'seen'}
    {#if i}<LastSeenForm {desk} incident={i} {close} />{/if}
  {:else if id && open.value.doing}
    <ReceiptForm {desk} {id} doing={open.value.doing} services={uncalled} shown={category?.asks?.some((q) => q.public) ?? false} {close} />
  {:else if id && !locked}
    <ReceiptActions {desk} {id} {i} {other} {category} offers={Boolean(offer)} station={desk.county.stationOf(visit.station)?.name ?? visit.station} services={uncalled} brief={asking} open={(what) => (open.value.doing = what)} />
  {/if}
  <!-- Below the buttons, because it arrives later and must not move them. After a report at a kiosk, Ongoing shows it. -->
  {#if worked?.alarm.open && !(call && desk.page === 'kiosk') && !asking && !open.value.doing && !ease.large}
    <NearbyList {desk} incident={worked} here={desk.page === 'kiosk' ? pointOf(desk.county.stationOf(desk.session.station)?.place) : undefined} brief />
  {/if}
  <footer class="quiet">
    {#if pin && !pinFirst}<span class="keep">{say('book.keep.pin')}</span>{/if}
    {#if firstID && !pin}<small>{say(category?.sealed ? 'book.keep.sealed' : 'book.keep')}</small>{/if}
    {#each called as c (c.service)}<span>{say('kiosk.called.done', { service: c.service })}{c.number ? ` · ${say('kiosk.called.as', { number: c.number })}` : ''}</span>{/each}
  </footer>
</section>

<style>
  section {
    flex: 1 0 auto;
    display: flex;
    flex-direction: column;
    gap: 14px;
    padding: 18px 32px;
  }
  header {
    display: flex;
    align-items: flex-start;
    gap: 12px;
  }
  header div {
    flex: 1;
    min-width: 0;
  }
  .what {
    display: flex;
    flex-wrap: wrap;
    column-gap: 18px;
  }
  .done {
    line-height: 1.2;
  }
  .done small {
    display: block;
    font-weight: 400;
  }
  :global(.large) section {
    gap: 8px;
    padding-top: 10px;
    padding-bottom: 10px;
  }
  h2 {
    font-size: 2.625rem;
    line-height: 1.2;
  }
  .more {
    font-size: 1.5rem;
    color: var(--quiet);
  }
  .people :global(ul) {
    font-size: 1.125rem;
  }
  .bar {
    height: 10px;
    border-radius: 5px;
    background: var(--line);
    overflow: hidden;
  }
  .bar i {
    display: block;
    height: 100%;
    background: var(--honey);
  }
  .call {
    flex: 1;
    display: flex;
    font-size: 1.75rem;
    --numbers-label: 100%;
    text-align: center;
    --numbers-size: 5rem;
  }
  .alone {
    --numbers-size: 7.5rem;
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 4px 18px;
    margin-top: auto;
    font-size: 1.125rem;
  }
  /* Above the headline, whose type reaches into this line. */
  .number,
  .pin {
    position: relative;
  }
  .keep,
  .number strong,
  .pin strong {
    color: var(--ink);
    font-weight: 700;
  }
  @media (max-width: 600px) {
    section {
      padding: 14px 16px;
    }
    h2 {
      font-size: 1.625rem;
    }
    .more {
      font-size: 1.125rem;
    }
    .call {
      --numbers-size: 5rem;
    }
  }
</style>
