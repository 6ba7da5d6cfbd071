<script lang="ts">
  import { routingQuestions, villageReads } from '../../lib/county/categories';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { willAskLastSeen, withoutLastSeen } from '../../lib/county/lastseen';
  import { streetsOnPhone } from '../../lib/geo/streets';
  import FirstAnswers from '../../parts/FirstAnswers.svelte';
  import Questions from '../../parts/Questions.svelte';
  import StreetChoice from '../../parts/StreetChoice.svelte';
  import { plainWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import Instead from '../kiosk/Instead.svelte';
  import Sheet from '../kiosk/Sheet.svelte';
  import { soughtQuestion, withSought } from '../kiosk/sought';
  import SoughtField from '../kiosk/SoughtField.svelte';
  import { whereQuestion } from '../kiosk/whereabouts';
  import type { Reports } from './reports.svelte';
  import WhereForm from './WhereForm.svelte';

  // The last touch, which sends the report. All fields are optional.
  const { desk, reports, id }: { desk: Desk; reports: Reports; id: string } = $props();

  // svelte-ignore state_referenced_locally
  const { where } = reports;
  // The form belongs to one category.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`report.${id}`, { sought: '', note: '', answers: {} as Record<string, string>, silent: false });

  const category = $derived(desk.county.category(id));
  const readers = $derived(villageReads(category, draft.value.answers) ? 'seen.village' : 'seen.police');
  /** The receipt asks where the person was last seen; a silent report has none. */
  const asked = $derived(withoutLastSeen(category, willAskLastSeen(desk.county, category) && !draft.value.silent, draft.value.answers));
  /** The questions that decide who is told first stand above the button, and so do the place and whom to look for. */
  const later = $derived(asked && { ...asked, asks: asked.asks?.filter((q) => !q.post?.length && !routingQuestions(category).some(({ id }) => id === q.id) && q.id !== soughtQuestion(category)?.id && !(q.public && q.id === whereQuestion)) ?? [] });

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const note = draft.value.note.trim();
    const answers = Object.fromEntries(Object.entries(withSought(category, draft.value.answers, draft.value.sought)).map(([q, a]) => [q, a.trim()]).filter(([, a]) => a));
    draft.sent(reports.raise({ category: id, ...reports.unplaced, ...(note ? { note } : {}), ...(Object.keys(answers).length ? { answers } : {}), ...(draft.value.silent ? { silent: true } : {}) }));
  }
</script>

<Sheet title={say('kiosk.confirm', { what: plainWords(category, id) })} close={reports.home}>
  <form onsubmit={submit}>
    <SoughtField {category} bind:value={draft.value.sought} />
    <WhereForm {desk} {reports} readers={say(category?.wakes.includes('volunteer') ? 'report.where.seen' : readers)} />
    <FirstAnswers {category} answers={draft.value.answers} client={desk.client} station={reports.where.station} routing />
    <StreetChoice {category} streets={reports.streets} room={streetsOnPhone} bind:words={where.said} />
    <label class="choice">
      <input type="checkbox" bind:checked={draft.value.silent} />
      <span>{say('kiosk.silent')} <small class="quiet">{say('report.silent.why')}</small></span>
    </label>
    <button type="submit" class="act">{say('kiosk.confirm.send')}</button>
    <Instead {desk} visit={reports} {id} drafts="report" />
    <label>{say('kiosk.note')} <small class="quiet">{say(readers)}</small><textarea bind:value={draft.value.note} rows="2" maxlength="1000"></textarea></label>
    {#if later?.asks?.length}
      <fieldset>
        <legend class="quiet">{say('report.more')}</legend>
        <Questions category={later} answers={draft.value.answers} change={(q, a) => (draft.value.answers[q] = a)} />
      </fieldset>
    {/if}
  </form>
</Sheet>

<style>
  form {
    gap: 16px;
  }
  /* Within reach also where questions come first. */
  .act {
    position: sticky;
    bottom: 0;
    z-index: 1;
    min-height: 84px;
    font-size: 1.3em;
  }
  fieldset {
    display: grid;
    gap: 10px;
  }
  legend {
    margin-bottom: 6px;
  }
</style>
