<script lang="ts">
  import { tick } from 'svelte';
  import ProposalState from '../../bulletin/ProposalState.svelte';
  import { whereQuestion } from '../../lib/county/unplaced';
  import { isUnsent } from '../../lib/duty/ownactions';
  import { pointOf } from '../../lib/geo/geo';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { enclosing } from '../../lib/outbox/item';
  import { formatVoice } from '../../lib/sound/voice';
  import { clock } from '../../lib/time/clock.svelte';
  import { lastOf } from '../../lib/browser/last';
  import NearbyList from '../../parts/NearbyList.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import VoiceInput from '../../parts/VoiceInput.svelte';
  import { spotWords } from '../../words/lastseen';
  import { say } from '../../words/words.svelte';
  import { isErrand, openSteps, type Errand } from './asking';
  import type { Step } from './steps';
  import { isLate } from './deliverywarning';
  import ReceiptEnd from './ReceiptEnd.svelte';
  import ReceiptForm from './ReceiptForm.svelte';
  import ReceiptMore, { errandsOf } from './ReceiptMore.svelte';
  import ReceiptQuestion from './ReceiptQuestion.svelte';
  import ReceiptStep from './ReceiptStep.svelte';
  import ReceiptSummary from './ReceiptSummary.svelte';
  import ReceiptTalk from './ReceiptTalk.svelte';
  import ReceiptVerdict from './ReceiptVerdict.svelte';
  import type { Reported } from './reported.svelte';

  // The receipt's second card shows one thing: what the reporter has opened, or else a message, the next question or the rating.
  const { r, forget, shown }: { r: Reported; forget: (() => void) | undefined; /** is told the heading of each new thing */ shown: (title: string) => void } = $props();

  // The card belongs to one report.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`kiosk.receipt.${r.call?.id ?? r.id}`, { opened: [] as (Step | Errand)[], passed: [] as Step[] });
  let body = $state<HTMLElement>();

  const { desk, visit, call, incident: i } = $derived(r);
  /** A phone remembers for weeks what was answered or skipped. */
  const passed = $derived(call ? (call.passed ?? []) : draft.value.passed);
  const written = $derived(r.conversation?.asks_address || r.conversation?.messages?.some((m) => m.from));
  const opened = $derived(draft.value.opened.find((step) => !r.closed || step === 'more'));
  const pressed = $derived(!opened && call && visit.asks(call));
  const view = $derived(opened ?? (pressed || written ? undefined : openSteps(r).find((step) => !passed.includes(step))));
  const step = $derived(view && !isErrand(view) ? view : undefined);
  /** Nothing is open that has a way back. */
  const atTop = $derived(Boolean(step) || !view);
  const speaks = $derived(!r.closed && r.may('note') && !r.talks && desk.county.knows(formatVoice) && atTop && step !== 'phone');
  const aid = $derived(atTop && r.ringing && r.category?.nearby?.includes('aed'));
  const moved = $derived(atTop && step !== 'where' && r.answers[whereQuestion] && r.may('described') && i?.moved_from && i.place);
  const last = $derived(lastOf(r.items.filter((x) => x.body.kind !== 'messaged')));
  const unsafe = $derived(last && (clock.now, last.state === 'refused' || isLate(last, Date.now()) || last.photoLost || last.voiceLost));
  const spoken = $derived(last?.body.kind === 'note' && last.body.voice && !isUnsent(last));

  function open(steps: (Step | Errand)[]): void {
    draft.value.opened = steps;
    void tick().then(() => body?.focus({ preventScroll: true })); // the pressed button may have gone
  }

  function next(): void {
    if (step) pass(step);
    open(draft.value.opened.slice(1));
  }

  function pass(done: Step): void {
    const now = passed.includes(done) ? passed : [...passed, done];
    if (call) call.passed = now;
    else draft.value.passed = now;
  }

  function moveBack(): void {
    pass('where');
    void r.tell({ kind: 'described', answers: { [whereQuestion]: '' } });
  }

  function speak(voice: Blob | undefined): void {
    if (!voice) return;
    if (step) next();
    void r.tell(enclosing(undefined, voice), undefined, voice);
  }

  /** No other question takes the place of one that is being answered. */
  function hold(): void {
    if (step && !opened) draft.value.opened = [step];
  }

  /** A double touch would answer the question that appears under the finger. */
  function touched(e: MouseEvent): void {
    hold();
    if (e.detail < 2 || !(e.target as Element).closest('button')) return;
    e.stopPropagation();
    e.preventDefault();
  }

  $effect(() => {
    void pressed;
    shown(body?.querySelector('h3')?.textContent ?? '');
  });
</script>

<div class="card">
  {#key `${r.id} ${view}`}
    <!-- It can scroll, so keys must reach it. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
    <div bind:this={body} class="body" role="group" aria-labelledby={view === 'seen' || !(view || pressed) ? undefined : 'question'} tabindex="0" oninput={hold} onclickcapture={touched}>
      {#if !opened}<ReceiptEnd {r} />{/if}
      {#if !opened && !r.closed && i?.mine?.say_again}<p class="notice" role="status">{say('lost.again')}</p>{/if}
      {#if call && pressed}
        <ReceiptQuestion categories={desk.county.categories} answer={(a) => visit.answer(call, a)} />
      {:else if view === 'more'}
        <ReceiptMore {r} {open} {forget} />
      {:else if view && (isErrand(view) || view === 'phone')}
        <ReceiptForm {r} doing={view} close={next} />
      {:else if i && step}
        <ReceiptStep {r} {i} {step} {next} />
      {:else if i}
        <ProposalState {desk} proposal={i.goes_on?.proposal ?? i.proposal} />
        {#if !r.locked}<ReceiptVerdict {r} /><ReceiptTalk {r} {i} />{/if}
        <ReceiptSummary {r} />
      {/if}
      {#if aid && r.worked}<NearbyList {desk} incident={r.worked} here={desk.page === 'kiosk' ? pointOf(desk.county.stationOf(visit.station)?.place) : undefined} only="aed" brief />{/if}
    </div>
  {/key}
  {#if moved}
    <p class="line moved">
      <strong role="status">{say('receipt.moved', { place: spotWords(moved, desk.county.gridName) })}</strong>
      <button type="button" class="plain" onclick={moveBack}>{say('receipt.moved.back')}</button>
      <button type="button" class="plain" onclick={() => open(['where'])}>{say('receipt.moved.anew')}</button>
    </p>
  {/if}
  {#if atTop && r.ringing && r.category?.id === 'emergency'}<strong class="line">{say('receipt.aid')}</strong>{/if}
  {#if last && unsafe}<p class="line"><SentMark item={last} /></p>{:else if spoken}<p class="line fine" role="status">{say('receipt.spoken')}</p>{/if}
  <div class="foot">
    {#if call && pressed}
      <button type="button" class="plain" onclick={() => visit.answer(call, 'other')}>{say('press.other')}</button>
    {:else if step}
      <button type="button" class="plain" onclick={next}>{say(step === 'heading' || step === 'travel' ? 'receipt.unseen' : 'receipt.skip')}</button>
    {:else if view}
      <button type="button" class="plain" onclick={() => open([])}>{say('app.back')}</button>
    {/if}
    {#if speaks}<VoiceInput bind:voice={() => undefined, speak} hold />{/if}
    {#if atTop && (errandsOf(r).length || forget)}<button type="button" class="plain others" onclick={() => open(['more'])}>{say('receipt.more')}</button>{/if}
  </div>
</div>

<style>
  .card {
    --side: 24px;
    --between: 10px;
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
    padding-bottom: 8px;
  }
  .body {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: var(--between);
    min-height: 0;
    padding: 16px var(--side) 4px;
    border-radius: 18px;
    outline-offset: -3px;
    overflow-y: auto;
  }
  .body > :global(*) {
    flex-shrink: 0;
  }
  .body :global(h3) {
    font-size: var(--title);
    line-height: 1.25;
  }
  .body :global(.choices) {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(28%, 1fr));
    gap: var(--between);
  }
  .body :global(.choices button) {
    min-height: 60px;
    padding: 4px;
    line-height: 1.15;
    overflow-wrap: anywhere;
  }
  .body :global(input) {
    min-height: 60px;
  }
  :global(.large) .body :global(button:not(.plain)) {
    box-shadow: inset 0 0 0 2px;
  }
  .card :global(.fine) {
    color: var(--fine);
    font-weight: 700;
  }
  .body :global(.nearby) {
    margin-top: auto;
  }
  .body :global(.nearby *),
  .body > :global(p.quiet),
  .line,
  .line :global(.mark) {
    font-size: var(--least);
    line-height: 1.25;
  }
  .line {
    padding: 0 var(--side);
  }
  .moved {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
  }
  .moved strong {
    flex: 1 1 auto;
  }
  .moved button {
    padding: 0 calc(var(--side) / 2);
    font-size: inherit;
  }
  .foot {
    display: flex;
    align-items: flex-end;
    justify-content: space-between;
    padding: 0 calc(var(--side) / 2);
  }
  .foot :global(button) {
    padding: 0 calc(var(--side) / 2);
    white-space: nowrap;
  }
  .foot :global(.voice button:not(.on)) {
    background: none;
  }
  .foot :global(.voice svg) {
    width: 1em;
  }
  .others:only-child {
    margin-left: auto;
  }
  @media (max-width: 600px) {
    .card {
      --side: 8px;
      --between: 6px;
      padding-bottom: 0;
    }
    .body {
      padding-top: 6px;
    }
    .body :global(.choices) {
      grid-template-columns: repeat(auto-fit, minmax(40%, 1fr));
    }
    .body :global(.choices button),
    .body :global(input),
    .card :global(button) {
      min-height: 44px;
    }
    .foot :global(.voice button) {
      gap: 0;
    }
  }
  @media (max-width: 600px) and (min-width: 340px) and (min-height: 600px) {
    .card {
      --title: 24px;
      --side: 14px;
      --between: 10px;
    }
    .body {
      padding-top: 12px;
    }
  }
</style>
