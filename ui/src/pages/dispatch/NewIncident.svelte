<script lang="ts">
  import type { Grade, Place, RaiseBody, Shown } from '../../lib/api/api';
  import { ledTo, placeHint } from '../../lib/county/categories';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { pointOf } from '../../lib/geo/geo';
  import { willAskLastSeen, withoutLastSeen, withoutTravel } from '../../lib/county/lastseen';
  import { incidentOf, type Item } from '../../lib/outbox/item';
  import { streetsAt } from '../../lib/geo/streets';
  import { newAnswers } from '../../parts/questions';
  import Questions from '../../parts/Questions.svelte';
  import StillHappening from '../../parts/StillHappening.svelte';
  import StreetChoice from '../../parts/StreetChoice.svelte';
  import { readersOf } from './facts';
  import Forecast from './Forecast.svelte';
  import LastSeenFields, { lastSeenOf } from './LastSeenFields.svelte';
  import { alarmsAt } from './merged';
  import OpenAlarms from './OpenAlarms.svelte';
  import PlaceField from '../../map/PlaceField.svelte';
  import SidePanel from './SidePanel.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { formatWay, wayGiven } from '../../lib/incident/way';
  import WayFields from './WayFields.svelte';

  // Records an incident reported by phone or at the counter. Category and place are enough.
  const { desk, raised, close }: { desk: Desk; raised: (item: Promise<Item>) => void; close: () => void } = $props();

  const typed = new Draft('new', {
    category: '', grade: '', source: 'phone' as NonNullable<RaiseBody['source']>, number: '', place: {} as Place, note: '', drill: false, carry: false, over: false,
    answers: {} as Record<string, string>, caller: '', callback: '', seenAt: '', seenPlace: {} as Place, travel: '', heading: '',
  });
  const draft = typed.value;

  const categories = $derived(desk.county.categories);
  const category = $derived(categories.find((c) => c.id === draft.category));
  const asksSeen = $derived(willAskLastSeen(desk.county, category));
  const asksWay = $derived(asksSeen && desk.county.knows(formatWay));
  // Answers for another category stay in the draft, in case the caller corrects the category, but are not sent.
  const answers = $derived(newAnswers(Object.fromEntries((category?.asks ?? []).map((q) => [q.id, draft.answers[q.id] ?? '']))));

  const led = $derived(categories.find((c) => c.id === ledTo(category, answers)));
  const raisedAs = $derived(led ?? category);
  const over = $derived(Boolean(led?.sealed) && draft.over);

  const alarms = $derived(alarmsAt(draft.place, raisedAs, draft.drill, desk.county.incidents.values(), (id) => desk.county.category(id)));

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    raise();
  }

  /** into: the open alarm that the call is about. */
  function raise(into?: Shown): void {
    const caller = { ...(draft.caller.trim() ? { name: draft.caller.trim() } : {}), ...(draft.callback.trim() ? { number: draft.callback.trim() } : {}) };
    const item = desk.raise({
      category: draft.category || (into?.category ?? categories[0]?.id ?? ''),
      ...(into ? { into: into.id } : {}),
      place: $state.snapshot(draft.place),
      ...(draft.source ? { source: draft.source } : {}),
      ...(draft.grade ? { grade: Number(draft.grade) as Grade } : {}),
      ...(draft.number.trim() ? { outside_number: draft.number.trim() } : {}),
      ...(draft.note.trim() ? { note: draft.note.trim() } : {}),
      ...(draft.drill ? { drill: true, ...(draft.carry ? { carry: true } : {}) } : {}),
      ...(Object.keys(answers).length ? { answers } : {}),
      ...(over ? { over } : {}),
      ...(Object.keys(caller).length ? { caller } : {}),
    });
    // It follows the alert, so that no mistake in it can hold up the alarm.
    const { seenAt, seenPlace, travel, heading } = $state.snapshot(draft);
    if (asksWay && (travel || heading)) void item.then((alert) => desk.do(alert.incident ?? incidentOf(alert.id), wayGiven({ travel, heading })));
    if (asksSeen && seenAt) void item.then((alert) => desk.do(alert.incident ?? incidentOf(alert.id), lastSeenOf(seenAt, seenPlace)));
    typed.sent(item);
    raised(item);
    close();
  }
</script>

<SidePanel title={say('dispatch.new.title')} {close}>
  <form onsubmit={submit}>
    <label>
      {say('dispatch.new.category')}
      <select bind:value={draft.category} data-first required>
        <option value="" disabled></option>
        {#each categories as c (c.id)}<option value={c.id}>{categoryWords(c, c.id)}</option>{/each}
      </select>
    </label>
    <PlaceField county={desk.county} bind:place={draft.place} hint={placeHint(raisedAs ?? categories[0], answers)} />
    <StreetChoice {category} streets={streetsAt(desk.county.grids, draft.place)} bind:words={() => draft.place.words ?? '', (words) => (draft.place = { ...draft.place, words })} />
    <div class="pair">
      <label>{say('desk.caller.number')}<input type="tel" bind:value={draft.callback} maxlength="40" autocomplete="off" /></label>
      <label>{say('desk.caller.name')}<input bind:value={draft.caller} maxlength="40" autocomplete="off" /></label>
    </div>
    <label>{say('dispatch.new.note')} {#if raisedAs}<small class="quiet">{say(readersOf(raisedAs, answers))}</small>{/if}<textarea rows="3" bind:value={draft.note} maxlength="1000"></textarea></label>
    <OpenAlarms {desk} {alarms} join={raise} />
    {#if asksWay}<div class="pair"><WayFields bind:travel={draft.travel} bind:heading={draft.heading} /></div>{/if}
    {#if asksSeen}<LastSeenFields county={desk.county} bind:at={draft.seenAt} bind:place={draft.seenPlace} />{/if}
    {#if category?.asks?.length}
      <fieldset>
        <legend>{say('asks.title')}</legend>
        <Questions category={withoutTravel(withoutLastSeen(category, asksSeen, draft.answers), asksWay, draft.answers)} answers={draft.answers} change={(q, a) => (draft.answers = { ...draft.answers, [q]: a })} />
      </fieldset>
    {/if}
    {#if led}<p class="notice" role="status">{say('still.led', { what: categoryWords(led, led.id) })}</p>{/if}
    {#if led?.sealed}<StillHappening bind:over={draft.over} />{/if}
    <div class="pair">
      <label>
        {say('dispatch.new.source')}
        <select bind:value={draft.source}>
          <option value="phone">{say('dispatch.new.phone')}</option>
          <option value="counter">{say('dispatch.new.counter')}</option>
        </select>
      </label>
      <label>{say('dispatch.new.number')}<input bind:value={draft.number} maxlength="40" autocomplete="off" /></label>
      <label>
        {say('dispatch.new.grade')}
        <select bind:value={draft.grade}>
          <option value="">{say('dispatch.new.grade.usual')}</option>
          {#each ['1', '2', '3', '4'] as const as g (g)}<option value={g}>{say(`grade.${g}`)}</option>{/each}
        </select>
      </label>
      {#if !category?.test}<label class="check"><input type="checkbox" bind:checked={draft.drill} /> {say('dispatch.new.drill')}</label>{/if}
      {#if draft.drill && !category?.test}<label class="check"><input type="checkbox" bind:checked={draft.carry} /> {say('drill.carry')}</label>{/if}
    </div>
    {#if raisedAs?.alarm && !over && pointOf(draft.place)}<Forecast {desk} query={`category=${raisedAs.id}&lon=${draft.place.lon}&lat=${draft.place.lat}`} rings={raisedAs.rings.slice(0, 1)} />{/if}
    <div class="foot">
      <button type="submit" class="act">{say(draft.drill ? 'dispatch.new.send.drill' : 'dispatch.new.send')}</button>
      <button type="button" class="plain" onclick={() => typed.clear()}>{say('dispatch.new.clear')}</button>
    </div>
  </form>
</SidePanel>

<style>
  .pair {
    display: grid;
    grid-template-columns: 1fr 1fr;
    align-items: end;
    gap: 12px;
  }
  fieldset {
    display: flex;
    flex-direction: column;
    gap: 8px;
    margin: 0;
    padding: 8px 12px 12px;
    border: 1px solid var(--line);
  }
  .foot {
    position: sticky;
    bottom: 0;
    z-index: 1100; /* above a map in the form */
    display: flex;
    gap: 8px;
    padding: 10px 0 12px;
    background: var(--ground);
  }
  .foot .act {
    flex: 1;
    min-height: 48px;
    font-size: 17px;
  }
  .check {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 44px;
  }
</style>
