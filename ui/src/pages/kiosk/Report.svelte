<script lang="ts" module>
  import { later } from '../../parts/later.svelte';

  const PhotoInput = later(() => import('../../parts/PhotoInput.svelte'));
  const VoiceInput = later(() => import('../../parts/VoiceInput.svelte'));
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isUnrouted, bypassesVillage, ledTo, placeHint, readersHint } from '../../lib/county/categories';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { streetsOnPhone } from '../../lib/geo/streets';
  import { Draft, saveDraft } from '../../lib/outbox/draft.svelte';
  import { incidentOf, photoPlaceholder, voicePlaceholder, type Item } from '../../lib/outbox/item';
  import { formatVoice } from '../../lib/sound/voice';
  import CategoryIcon from '../../parts/CategoryIcon.svelte';
  import FirstAnswers from '../../parts/FirstAnswers.svelte';
  import { newAnswers } from '../../parts/questions';
  import StillHappening from '../../parts/StillHappening.svelte';
  import StreetChoice from '../../parts/StreetChoice.svelte';
  import { plainWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { insteadOf, type Button } from './doors';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';

  // The last touch, which sends the report. An alarm shows no field unasked, because its receipt asks; a silent one has no receipt.
  // where: a phone's own way to ask for the place, with who reads it and whether a field for words is open.
  const { desk, visit, id, where }: { desk: Desk; visit: Visit; id: string; where?: Snippet<[readers: string, typed: boolean]> | undefined } = $props();

  // The form belongs to one category.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`report.${id}`, { words: '', note: '', answers: {} as Record<string, string>, silent: false, over: false });
  const form = draft.value;
  let elsewhere = $state(false);
  let photo = $state<Blob>();
  let voice = $state<Blob>();

  const pressed = $derived(desk.county.category(id));
  /** An answer may lead to another category. The form is then that category's. */
  const led = $derived(ledTo(pressed, form.answers));
  const category = $derived(desk.county.category(led ?? id));
  const seals = $derived(Boolean(led && category?.sealed));
  const alarm = $derived(category?.alarm !== false);
  const typed = $derived(!alarm || elsewhere || form.silent || Boolean(form.note || form.words));

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const [words, note] = [form.words.trim(), form.note.trim()];
    const encloses = !alarm && (photo ?? voice);
    const raised = visit.raise({
      category: id,
      answers: newAnswers(form.answers),
      ...(words ? { place: { words } } : {}),
      ...(note ? { note } : {}),
      ...(alarm && form.silent ? { silent: true } : {}),
      ...(seals && form.over ? { over: true } : {}),
    });
    if (encloses) void enclose(raised, photo, voice);
    draft.sent(raised);
  }

  /** Files follow the report as its first message, which whoever takes it in hand can open. */
  async function enclose(raised: Promise<Item>, picture: Blob | undefined, speech: Blob | undefined): Promise<void> {
    const item = await raised;
    await desk.do(incidentOf(item.id), { kind: 'messaged', ...(picture ? { photo: photoPlaceholder } : {}), ...(speech ? { voice: voicePlaceholder } : {}) }, picture, speech);
  }

  /** Whoever opens this form next may be the one whom the answer is about. */
  function close(): void {
    if (seals) draft.clear();
    visit.home();
  }

  /** The input goes along, above all the tick for a silent report. Answers belong to their category. */
  function change(to: Button): void {
    saveDraft(`report.${to.id}`, { ...form, answers: {} });
    draft.clear();
    visit.go(to.to);
  }
</script>

{#snippet happened()}
  <label>{say('kiosk.note')} <small class="quiet">{say(readersHint(category, form.answers))}</small><textarea bind:value={form.note} rows="1" maxlength="1000"></textarea></label>
{/snippet}

{#snippet place()}
  {const readers = $derived(say(placeHint(category, form.answers)))}
  {#if where && visit.where}
    {const spot = $derived(visit.where)}
    {@render where(readers, typed)}
    <StreetChoice {category} streets={visit.streets} room={streetsOnPhone} bind:words={spot.said} />
  {:else if typed}
    <label>{say('kiosk.where.words')} <small class="quiet">{readers}</small><input bind:value={form.words} maxlength="200" autocomplete="off" /></label>
    <StreetChoice {category} streets={visit.streets} room={0} bind:words={form.words} />
  {:else}
    <div class="here">
      <p>{say('kiosk.confirm.where')}：{say('report.station', { station: desk.county.stationOf(visit.station)?.name ?? '' })}</p>
      <button type="button" onclick={() => (elsewhere = true)}>{say('report.elsewhere')}</button>
    </div>
  {/if}
{/snippet}

{#snippet questions()}
  <FirstAnswers category={pressed} answers={form.answers} client={desk.client} station={where ? visit.station : ''} routing={!led}>
    {#if !alarm}
      {@render place()}
      {#if where && !category?.sealed}
        <div class="files">
          <PhotoInput bind:photo />
          {#if desk.county.knows(formatVoice)}<VoiceInput bind:voice />{/if}
        </div>
      {/if}
    {/if}
  </FirstAnswers>
  {#if seals}<StillHappening bind:over={form.over} />{/if}
{/snippet}

<Sheet title={plainWords(category, led ?? id)} {close}>
  <form onsubmit={submit}>
    <!-- The answer that changed the form stays in view, with what it asks. -->
    {#if led}{@render questions()}{/if}
    {#if alarm}
      <label class="choice">
        <input type="checkbox" bind:checked={form.silent} />
        <span>{say('kiosk.silent')} <small class="quiet">{say(where ? 'report.silent.why' : 'kiosk.silent.why')}</small></span>
      </label>
      {#if !typed && !led}<div class="what"><CategoryIcon {id} /></div>{/if}
      {@render place()}
      {#if typed}{@render happened()}{/if}
      {#each insteadOf(id, desk.county.categories) as b (b.id)}<button type="button" onclick={() => change(b)}>{say('kiosk.instead', { what: b.title })} ›</button>{/each}
    {:else}
      {@render happened()}
    {/if}
    {#if !led}{@render questions()}{/if}
    {#if bypassesVillage(category, form.answers)}<p class="notice" role="status">{say('report.bypass')}</p>{/if}
    {#if !isUnrouted(category, form.answers)}<button type="submit" class="act">{say('kiosk.confirm.send')}</button>{/if}
  </form>
</Sheet>

<style>
  .choice small {
    display: block;
  }
  .what {
    flex: 1;
    display: flex;
    align-items: center;
    justify-content: center;
    color: var(--g1);
    font-size: 44px;
  }
  .here {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
  }
  .files {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(8.5em, 1fr));
    gap: 8px;
  }
  @media (max-height: 620px) {
    .what {
      display: none;
    }
  }
</style>
