<script lang="ts">
  import type { Place } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { asksLastSeen } from '../../lib/county/lastseen';
  import { formatVoice } from '../../lib/sound/voice';
  import { incidentOf, type Item } from '../../lib/outbox/item';
  import { bypassesVillage, isUnrouted, ledTo, placeHint, readersHint } from '../../lib/county/categories';
  import { has } from '../../lib/session/session.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import FirstAnswers from '../../parts/FirstAnswers.svelte';
  import LastSeenForm from '../../parts/LastSeenForm.svelte';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import { newAnswers } from '../../parts/questions';
  import SentMark from '../../parts/SentMark.svelte';
  import StillHappening from '../../parts/StillHappening.svelte';
  import VoiceInput from '../../parts/VoiceInput.svelte';
  import { droppedWords } from '../../lib/outbox/dropped';
  import { categoryWords, plainWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import WayRow from '../../parts/WayRow.svelte';
  import { agreed, sendOutcome } from './closing.svelte';
  import OwnReport from './OwnReport.svelte';
  import { ownWork, type OwnWork } from './ownwork';
  import VillageChoice from './VillageChoice.svelte';

  // An alarm or a small matter reported by somebody enrolled, from where he stands; a village's worker says whose small
  // matter it is. All fields are optional; a photo and a voice message follow the report.
  let { desk, id, close, sent = $bindable() }: {
    desk: Desk; id: string; close: () => void; /** what was sent from it */ sent: Item | undefined;
  } = $props();

  const draft = new Draft('phone.report', { words: '', note: '', answers: {} as Record<string, string>, over: false, village: '' });
  const answers = $derived(draft.value.answers);
  let photo = $state<Blob>();
  let voice = $state<Blob>();

  /** The note with photo and voice message, while it is on its way. */
  const after = $derived(sent && desk.outbox.items.find((x) => (x.photo ?? x.voice) && (x.path.includes(incidentOf(sent?.id ?? '')) || x.path.includes(sent?.incident ?? '-'))));
  const raised = $derived(desk.county.incidents.get(sent?.incident ?? ''));
  let asking = $state(false);
  const dropped = $derived(droppedWords(sent, desk.outbox.items));
  const category = $derived(desk.county.category(id));
  const led = $derived(desk.county.category(ledTo(category, answers) ?? ''));
  const home = $derived(desk.county.stationOf(desk.session.person?.home ?? desk.session.station));
  const own = $derived(ownWork(category, answers, draft.value.note.trim(), desk.session.person?.roles ?? []));
  const sentAs = $derived(desk.county.category((sent && !('kind' in sent.body) && ledTo(category, sent.body.answers)) || id));
  const small = $derived(Boolean((led ?? category)?.village) && !(led ?? category)?.alarm && !(led ?? category)?.sealed);
  const ofVillage = $derived(small && has(desk.session.person, ['grid_worker', 'grid_leader', 'village_cadre', 'informant']));
  let village = $state.raw<{ grid?: string; foreign?: boolean }>({});
  let sending = false;

  /** With work she takes the matter, and closes it if that says how. */
  async function send(work?: OwnWork): Promise<void> {
    if (sending) return;
    sending = true;
    const [words, note] = [draft.value.words.trim(), draft.value.note.trim()];
    const place: Place = { ...(desk.here() ?? home?.place), ...(ofVillage && village.grid ? { grid: village.grid } : {}), ...(words ? { words } : {}) };
    // The draft may have been begun for another category.
    const asked = Object.entries(newAnswers(work?.answers ?? answers)).filter(([id]) => category?.asks?.some((q) => q.id === id));
    const item = desk.raise({ category: id, place, source: 'patrol', ...(note ? { note } : {}), answers: Object.fromEntries(asked), ...(led?.sealed && draft.value.over ? { over: true } : {}) }, photo, voice);
    draft.sent(item);
    sent = await item.finally(() => (sending = false));
    if (work) void desk.do(incidentOf(sent.id), { kind: 'accepted' });
    if (work?.done) void sendOutcome(desk, incidentOf(sent.id), work.done.actions);
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (!isUnrouted(category, answers)) void send();
  }
</script>

{#if sent}
  <Dialog title={say('phone.report.sent', { what: categoryWords(sentAs, id) })} {close}>
    <p><SentMark item={sent} /></p>
    {#if dropped}<p class="notice" role="status">{dropped}</p>{/if}
    {#if after}<p><SentMark item={after} /></p>{/if}
    {#if sentAs?.village && !sentAs.alarm && sent.state !== 'refused'}<OwnReport {desk} {sent} dropped={close} />{/if}
    <p>{say('phone.report.110')}</p>
    {#if raised?.chase?.witnessed}<WayRow {desk} incident={raised} reporter />{/if}
    {#if raised && asksLastSeen(raised) && !raised.last_seen}
      {#if asking}<LastSeenForm {desk} incident={raised} close={() => (asking = false)} />
      {:else}<button type="button" class="seen" onclick={() => (asking = true)}>{say('lastseen.ask')}</button>{/if}
    {/if}
    <button type="button" class="act close" onclick={close}>{say('app.close')}</button>
  </Dialog>
{:else}
  <Dialog title={plainWords(category, id)} {close}>
    <form onsubmit={submit}>
      {#if ofVillage}<VillageChoice {desk} bind:picked={draft.value.village} bind:shown={village} />
      {:else}<p>{say('kiosk.confirm.where')}：<strong>{desk.here() ? say(desk.own.fix?.by_hand ? 'phone.report.hand' : 'phone.report.here') : say('phone.report.home', { station: home?.name ?? '' })}</strong></p>{/if}
      <label>{say('kiosk.note')} <span class="quiet">{say(readersHint(led ?? category, own?.answers ?? answers))}</span><textarea bind:value={draft.value.note} rows="2" maxlength="1000"></textarea></label>
      <FirstAnswers {category} {answers} client={desk.client} />
      {#if led?.sealed}<StillHappening bind:over={draft.value.over} />{/if}
      <label>{say('kiosk.where.words')} <span class="quiet">{say(placeHint(led ?? category, own?.answers ?? answers))}</span><input bind:value={draft.value.words} maxlength="200" autocomplete="off" /></label>
      <div class="pair">
        <PhotoInput bind:photo />
        {#if desk.county.knows(formatVoice)}<VoiceInput bind:voice />{/if}
      </div>
      <p class="quiet">{say('phone.report.110')}</p>
      <div class="ends">
        {#if led}<p class="notice" role="status">{say('still.led', { what: categoryWords(led, led.id) })}</p>
        {:else if bypassesVillage(category, answers)}<p class="notice" role="status">{say('report.bypass')}</p>{/if}
        {#if own && !village.foreign}
          {const work = $derived(own)}
          <button type="button" onclick={() => void send({ answers: work.answers })}>{say('village.take')}</button>
          {#if work.done}<button type="button" onclick={() => void send(work)}>{say(work.done.code === agreed ? 'phone.report.agreed' : 'phone.report.done')}</button>{/if}
        {/if}
        {#if !isUnrouted(category, answers)}<button type="submit" class="act" data-first>{say('kiosk.confirm.send')}</button>{/if}
      </div>
    </form>
  </Dialog>
{/if}

<style>
  .seen {
    width: 100%;
    min-height: 64px;
    margin: 8px 0;
  }
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(140px, 1fr));
    gap: 8px;
  }
  /* Within reach however long the form is. */
  .ends,
  .close {
    position: sticky;
    bottom: 0;
    z-index: 1;
    box-shadow: 0 12px 0 12px var(--ground);
  }
  .ends {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    padding-top: 8px;
    border-top: 1px solid var(--line);
    background: var(--ground);
  }
  .ends [type='button'] {
    flex: 1 1 auto;
    min-height: 56px;
    padding: 0 8px;
  }
  .act {
    width: 100%;
    min-height: 64px;
  }
</style>
