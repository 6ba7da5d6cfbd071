<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import FirstAnswers from '../../parts/FirstAnswers.svelte';
  import PickButton from '../../parts/PickButton.svelte';
  import { newAnswers } from '../../parts/questions';
  import StreetChoice from '../../parts/StreetChoice.svelte';
  import { plainWords } from '../../words/phrases';
  import { placeHint, routingQuestions, villageReads } from '../../lib/county/categories';
  import { chosen, say } from '../../words/words.svelte';
  import { ease } from './ease.svelte';
  import Instead from './Instead.svelte';
  import Sheet from './Sheet.svelte';
  import { soughtQuestion, withSought } from './sought';
  import SoughtField from './SoughtField.svelte';
  import type { Visit } from './visit.svelte';

  // The last tap, which sends the report. All fields are optional, and nothing is sent automatically.
  const { desk, visit, id }: { desk: Desk; visit: Visit; id: string } = $props();

  // The form belongs to one category.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`kiosk.report.${id}`, { sought: '', words: '', note: '', answers: {} as Record<string, string>, silent: false });

  const category = $derived(desk.county.category(id));
  const answers = $derived(draft.value.answers);
  const readers = $derived(villageReads(category, answers) ? 'seen.village' : 'seen.police');
  /** The form of a search is longer than the screen. The tick for a silent report must stay in sight. */
  const search = $derived(Boolean(soughtQuestion(category)));
  const station = $derived(desk.county.stationOf(desk.session.station)?.name ?? '');

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const [words, note] = [draft.value.words.trim(), draft.value.note.trim()];
    draft.sent(visit.raise({ category: id, ...(words ? { place: { words } } : {}), ...(note ? { note } : {}), answers: newAnswers(withSought(category, answers, draft.value.sought)), ...(draft.value.silent ? { silent: true } : {}) }));
  }
</script>

{#snippet silent()}
  <label class="choice">
    <input type="checkbox" bind:checked={draft.value.silent} />
    <span>{say('kiosk.silent')} <small class="quiet">{say('kiosk.silent.why')}</small></span>
  </label>
{/snippet}

<Sheet title={say('kiosk.confirm', { what: plainWords(category, id) })} close={visit.home}>
  <form onsubmit={submit}>
    <div class="where">
      <p>{say('kiosk.confirm.where')}：<strong>{say('kiosk.confirm.here', { station })}</strong></p>
      <Instead {desk} {visit} {id} drafts="kiosk.report" />
      {#each routingQuestions(category) as q (q.id)}
        {@const options = q.choices?.map((c) => ({ id: c.id, name: c.name[chosen.language] })) ?? []}
        <PickButton label={q.name[chosen.language]} {options} chosen={answers[q.id]} pick={(a) => (answers[q.id] = answers[q.id] === a ? '' : a)} />
      {/each}
    </div>
    <SoughtField {category} bind:value={draft.value.sought} />
    {#if search}{@render silent()}{/if}
    <FirstAnswers {category} {answers} client={desk.client} />
    <div>
      <label for="place-words">{say('kiosk.where.words')} <small class="quiet">{say(placeHint(category, answers))}</small></label>
      <div class="place">
        <input id="place-words" bind:value={draft.value.words} maxlength="200" autocomplete="off" />
        <StreetChoice {category} streets={visit.streets} room={0} bind:words={draft.value.words} />
      </div>
    </div>
    {#if !ease.large || draft.value.note}
      <!-- In large mode the receipt asks for it, by voice or in words. -->
      <label>{say('kiosk.note')} <small class="quiet">{say(readers)}</small><textarea bind:value={draft.value.note} rows="1" maxlength="1000"></textarea></label>
    {/if}
    {#if !search}{@render silent()}{/if}
    <button type="submit" class="act">{say('kiosk.confirm.send')}</button>
  </form>
</Sheet>

<style>
  form {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  .where {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 12px;
  }
  .place {
    display: flex;
    align-items: center;
    gap: 12px;
    margin-top: 5px;
  }
  .place input {
    flex: 1;
    min-width: 0;
  }
  /* These buttons reach into the gaps between the rows: a longer form would push the tick for a silent report out of sight. */
  .place > :global(.pick) {
    max-width: 50%;
    margin: -5px 0;
  }
  .where > :global(.pick) {
    margin: -8px 0;
  }
  /* At the foot, where the thumb is, however long or short the form. */
  .act {
    position: sticky;
    bottom: 0;
    z-index: 1;
    margin-top: auto;
    min-height: 96px;
    font-size: 1.3em;
  }
</style>
