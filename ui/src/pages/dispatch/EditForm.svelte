<script lang="ts">
  import type { Grade, Place, Shown } from '../../lib/api/api';
  import { placeHint } from '../../lib/county/categories';
  import { asksLastSeen, withoutLastSeen } from '../../lib/county/lastseen';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { photoPlaceholder } from '../../lib/outbox/item';
  import { inputTime } from '../../lib/time/times';
  import PlaceField from '../../map/PlaceField.svelte';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import Questions from '../../parts/Questions.svelte';
  import { newAnswers } from '../../parts/questions';
  import WayRow from '../../parts/WayRow.svelte';
  import { categoryWords } from '../../words/phrases';
  import { textsHere } from '../../words/texts';
  import { say } from '../../words/words.svelte';
  import Forecast from './Forecast.svelte';
  import LastSeenFields, { lastSeenOf } from './LastSeenFields.svelte';
  import { may } from './buttons';
  import { lacksPlace } from './conclusions';
  import { calls, consequences, moved } from './correction';
  import { publicAsks } from './facts';

  // Changes what was reported, and says what follows before it is sent. Each part that changed becomes an event, and has a draft of
  // its own, which a refusal restores.
  const { desk, incident: i, close }: { desk: Desk; incident: Shown; close: () => void } = $props();

  const grades: Grade[] = [1, 2, 3, 4];

  /** The incident as the dispatcher saw it: if another desk changes it meanwhile, she is told. */
  // svelte-ignore state_referenced_locally
  const seen = i;
  const placing = Boolean(seen.conclusions?.some(lacksPlace));
  const before = {
    caller: { name: seen.caller?.name ?? '', number: seen.caller?.number ?? '' },
    sighting: { at: inputTime(seen.last_seen?.at), place: textsHere<Place>(seen.last_seen?.place ?? {}) },
  };
  const correction = new Draft(`corrected.${seen.id}`, { category: '', place: null as Place | null, words: '' });
  const grading = new Draft(`graded.${seen.id}`, { grade: seen.grade });
  const description = new Draft(`described.${seen.id}`, { answers: {} as Record<string, string> });
  const questions = new Draft(`asked.${seen.id}`, { answers: {} as Record<string, string> });
  const caller = new Draft(`caller_given.${seen.id}`, before.caller);
  const sighting = new Draft(`lastseen.desk.${seen.id}`, before.sighting);
  let photo = $state<Blob>();
  let place = $state(correction.value.place ?? seen.place);
  $effect(() => {
    correction.value.place = moved(seen.place, place) ? $state.snapshot(place) : null;
  });

  const from = $derived(desk.county.category(seen.category));
  const others = $derived(desk.county.categories.filter((c) => !c.test && c.id !== seen.category));
  const to = $derived(others.find((c) => c.id === correction.value.category));

  /** Another category brings its own grade and questions. */
  const asks = $derived(!to && may(seen, 'asked'));
  const told = $derived(textsHere({ ...i.told, ...i.description?.answers }));
  const shown = $derived(seen.alarm.open ? publicAsks(from) : []);
  const askedOnly = $derived((from?.asks ?? []).filter((q) => !shown.includes(q)));
  const described = $derived(asks ? Object.fromEntries(Object.entries(description.value.answers).filter(([q, a]) => a.trim() !== (told[q] ?? ''))) : {});
  const asked = $derived(asks ? newAnswers(questions.value.answers, told) : {});

  const changed = $derived({
    report: Boolean(to ?? correction.value.place),
    grade: !to && grading.value.grade !== seen.grade,
    description: Object.keys(described).length > 0 || Boolean(photo),
    answers: Object.keys(asked).length > 0,
    caller: caller.value.name.trim() !== before.caller.name || caller.value.number.trim() !== before.caller.number,
    sighting: sighting.value.at !== '' && (sighting.value.at !== before.sighting.at || moved(before.sighting.place, sighting.value.place)),
  });

  /** Decisions go first: a station may act upon an answer, and they would then be stale. */
  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const sends = changed;
    const { place, words } = $state.snapshot(correction.value);
    const reason = words.trim() ? { reason: words.trim() } : {};
    const [category, grade, answers, publicAnswers] = [to?.id, grading.value.grade, asked, described];
    if (sends.grade) grading.sent(desk.decide(seen, { kind: 'graded', grade, ...reason }));
    if (sends.report) correction.sent(desk.decide(seen, { kind: 'corrected', ...(category ? { category } : {}), ...(place ? { place } : {}), ...reason }));
    else correction.clear();
    if (sends.description) {
      description.sent(desk.do(i.id, { kind: 'described', ...(Object.keys(publicAnswers).length ? { answers: publicAnswers } : {}), ...(photo ? { photo: photoPlaceholder } : {}) }, photo));
    }
    if (sends.answers) questions.sent(desk.do(i.id, { kind: 'asked', answers }));
    if (sends.caller) caller.sent(desk.do(i.id, { kind: 'caller_given', name: caller.value.name.trim(), number: caller.value.number.trim() }));
    if (sends.sighting) sighting.sent(desk.do(i.id, lastSeenOf(sighting.value.at, $state.snapshot(sighting.value.place))));
    close();
  }
</script>

<!-- A report without a position must not hold up the other fields. -->
<form onsubmit={submit} novalidate={!changed.report && !changed.sighting}>
  <div class="fields">
    <div class="pair">
      {#if seen.may?.includes('corrected')}
        <label>
          {say('dispatch.new.category')}
          <select bind:value={correction.value.category} data-first={!placing || undefined}>
            <option value="">{categoryWords(from, seen.category)}</option>
            {#each others as c (c.id)}<option value={c.id}>{categoryWords(c, c.id)}</option>{/each}
          </select>
        </label>
      {/if}
      {#if may(seen, 'graded') && !to}
        <label>
          {say('dispatch.new.grade')}
          <select bind:value={grading.value.grade}>
            {#each grades as g (g)}<option value={g}>{say(`grade.${g}`)}</option>{/each}
          </select>
        </label>
      {/if}
    </div>
    {#if seen.may?.includes('corrected')}<PlaceField county={desk.county} bind:place first={placing} hint={placeHint(to ?? from, {})} />{/if}
    {#if changed.report || changed.grade}<label>{say('dispatch.reason')}<input bind:value={correction.value.words} maxlength="200" autocomplete="off" /></label>{/if}
    {#if to && calls(i, to) && !i.sealed && place.lon !== undefined}
      <Forecast {desk} query={`category=${to.id}&lon=${place.lon}&lat=${place.lat}`} rings={to.rings.slice(0, 1)} />
    {/if}
    {#if !seen.silent && may(seen, 'asked')}
      <div class="pair">
        <label>{say('desk.caller.number')}<input type="tel" bind:value={caller.value.number} maxlength="40" autocomplete="off" /></label>
        <label>{say('desk.caller.name')}<input bind:value={caller.value.name} maxlength="40" autocomplete="off" /></label>
      </div>
    {/if}
    {#if asks && from}
      {#if shown.length}
        <fieldset>
          <legend class="quiet">{say('desk.describe.seen')}</legend>
          <Questions
            category={withoutLastSeen({ ...from, asks: shown }, asksLastSeen(seen), told)}
            answers={{ ...told, ...description.value.answers }}
            change={(q, a) => (description.value.answers = { ...description.value.answers, [q]: a })}
          />
          <PhotoInput bind:photo />
        </fieldset>
      {/if}
      <Questions
        category={withoutLastSeen({ ...from, asks: askedOnly }, asksLastSeen(seen), told)}
        answers={{ ...told, ...questions.value.answers }}
        change={(q, a) => (questions.value.answers = { ...questions.value.answers, [q]: a })}
      />
    {/if}
    {#if asksLastSeen(seen)}
      <LastSeenFields county={desk.county} incident={i} bind:at={sighting.value.at} bind:place={sighting.value.place} required={sighting.value.at !== ''} />
    {/if}
    <WayRow {desk} incident={i} />
  </div>
  <div class="foot">
    <div class="follows" aria-live="polite">
      {#if to}
        <p>{say('correct.grade', { grade: say(`grade.${to.grade}`) })}</p>
        {#each consequences(i, from, to) as key (key)}<p><strong>{say(key)}</strong></p>{/each}
      {:else if correction.value.place && i.alarm?.open}
        <p>{say('correct.moves')}</p>
      {/if}
    </div>
    <button type="submit" class="act" disabled={!Object.values(changed).includes(true)}>{say('desk.describe.save')}</button>
  </div>
</form>

<style>
  /* What follows and the button stay in view; only the fields scroll. */
  form {
    grid-template-rows: minmax(0, 1fr) auto;
    max-height: inherit;
  }
  .fields {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
    margin: 0 -8px;
    padding: 0 8px 6px;
    overflow-y: auto;
  }
  .pair {
    display: flex;
    gap: 12px;
  }
  .pair label {
    flex: 1;
  }
  fieldset {
    display: grid;
    gap: 12px;
    min-width: 0;
    padding: 4px 12px 12px;
    border: 1px solid var(--line);
    border-radius: 12px;
  }
  .foot {
    display: grid;
    gap: 8px;
  }
  .follows {
    display: grid;
    gap: 4px;
  }
</style>
