<script lang="ts">
  import { onMount, tick } from 'svelte';
  import type { WarningDraft, WarningForecast, WarningView, WarningVillage } from '../../../lib/api/api';
  import { Problem, Unreachable } from '../../../lib/api/client';
  import { newID } from '../../../lib/browser/ids';
  import { device } from '../../../lib/browser/storage';
  import type { Desk } from '../../../lib/desk/desk.svelte';
  import type { Warnings } from '../../../lib/desk/warnings.svelte';
  import { Draft } from '../../../lib/outbox/draft.svelte';
  import { clock } from '../../../lib/time/clock.svelte';
  import Dialog from '../../../parts/Dialog.svelte';
  import Trouble from '../../../parts/Trouble.svelte';
  import { Explained, reasonOf } from '../../../words/reason';
  import { adviceWords, minuteWords, warningTitle } from '../../../words/warning';
  import { say } from '../../../words/words.svelte';
  import { asksAgain, byTownship, fieldsOf, isAsSent, searchOf, termsOf, type Spoken } from './draft';
  import Terms from './Terms.svelte';
  import TermsFields from './TermsFields.svelte';
  import VillageChoice from './VillageChoice.svelte';
  import Voice from './Voice.svelte';
  import Forecast from './WarningForecast.svelte';

  // Passes a warning on, or changes one. Nothing is sent before its forecast has been shown.
  const { desk, warnings, of: given, warned: givenVillages = [], sent, close }: {
    desk: Desk;
    warnings: Warnings;
    /** The warning to change, and its villages. */
    of?: WarningView;
    warned?: string[];
    sent: (w: WarningView) => void;
    close: () => void;
  } = $props();

  const issuerKey = 'hive.warning.issuer';
  /** How many ms a recording that was finished just now has to arrive. */
  const uploadWithin = 2000;

  // svelte-ignore state_referenced_locally
  const begun = given;
  const draft = new Draft(begun ? `warning.${begun.id}.${begun.version}` : 'warning', fieldsOf(begun?.terms, device.read(issuerKey) ?? '', clock.now));
  let fields = $state(draft.value);
  let villages = $state.raw<WarningVillage[]>();
  let review = $state.raw<{ body: WarningDraft; forecast: WarningForecast }>();
  let spoken = $state<Spoken>({});
  let speaking = $state(false);
  let summary = $state<HTMLElement>();
  let busy = $state(false);
  let trouble = $state('');
  let gone = false;
  /** The like warning that the desk has chosen to update, in place of sending a new one. Its order to move stays until she unticks it. */
  let instead = $state.raw<{ id: string; villages: string[] }>();

  const openedAt = Math.floor(clock.now / 60_000) * 60;
  const namesOf = (ids: string[] = []): string => (villages ?? []).filter((v) => ids.includes(v.id)).map((v) => v.name).join(say('roll.and'));
  const of = $derived(given ?? warnings.list.find((w) => w.id === instead?.id));
  const warned = $derived(instead?.villages ?? givenVillages);
  const remove = $derived(warnings.plain ? [] : fields.removed.filter((id) => warned.includes(id)));
  const ticked = $derived(new Set([...warned, ...fields.villages].filter((id) => !remove.includes(id))));
  const chosen = $derived(villages?.filter((v) => ticked.has(v.id)) ?? []);
  const issued = $derived(warnings.plain ? 0 : of ? (of.terms.issued ?? Math.floor(Date.parse(of.issued_at) / 1000)) : openedAt);
  const older = $derived(of ? [] : warnings.older);
  const overtaken = $derived(begun && of?.version !== begun.version ? of : undefined);

  async function attempt(work: () => Promise<void>): Promise<void> {
    [busy, trouble] = [true, ''];
    await work().catch((e: unknown) => (trouble = reasonOf(e)));
    busy = false;
  }

  async function load(): Promise<void> {
    void warnings.load();
    villages = (await desk.client.get<{ villages: WarningVillage[] | null }>('/v1/warnings/villages')).villages ?? [];
    fields.villages = fields.villages.filter((id) => villages?.some((v) => v.id === id));
  }

  onMount(() => {
    void attempt(load);
    return () => (gone = true);
  });

  async function forecast(): Promise<void> {
    const terms = termsOf(fields, of ? (of.terms.issued ?? 0) : issued);
    if (!terms || !(of || ticked.size)) throw new Explained(say('roll.form.no_village'));
    const first = fields.first.trim() ? searchOf(chosen)(fields.first).map((v) => v.id) : [];
    const body = { terms, first, ...(of ? { version: of.version, remove, ask_again: asksAgain(fields, of.terms) } : {}) };
    review = { body, forecast: await desk.client.post<WarningForecast>(`/v1/warnings/forecast${of ? `?warning=${of.id}` : ''}`, body) };
    await tick();
    summary?.focus();
    summary?.parentElement?.scrollTo(0, 0);
  }

  async function send(body: WarningDraft): Promise<void> {
    await Promise.race([spoken.uploaded, new Promise((done) => setTimeout(done, uploadWithin))]);
    const isRetry = !of && fields.id !== '';
    fields.id ||= newID();
    const made = await desk.client.change<WarningView>(of ? `/v1/warnings/${of.id}` : '/v1/warnings', { ...body, id: fields.id, voice: spoken.taken?.voice }).catch(failed);
    warnings.take(made);
    if (isRetry && !isAsSent(made, body.terms)) {
      [fields.id, review] = ['', undefined];
      throw new Explained(say('roll.form.sent_before', { title: warningTitle(made.terms) }));
    }
    device.write(issuerKey, body.terms.issuer);
    draft.clear();
    // An alarm may have closed the form meanwhile, and the roll must not take its place.
    if (!gone) sent(made);
  }

  function failed(e: unknown): never {
    if (e instanceof Unreachable) throw new Explained(say('roll.form.unsure'));
    if (e instanceof Problem && e.status < 500) review = undefined;
    void warnings.load();
    throw e;
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    void attempt(forecast);
  }
</script>

<Dialog title={of ? say('roll.change') : say('roll.send')} {close} wide>
  {#if older.length}<p class="notice" role="alert">{say('roll.form.older', { tab: say('health.tab'), stations: older.map((id) => desk.county.stationName(id)).join(say('roll.and')) })}</p>{/if}
  {#if overtaken}<p class="notice" role="alert">{say('roll.form.overtaken', { title: warningTitle(overtaken.terms), advice: overtaken.terms.advice })}</p>{/if}
  {#if instead && of && !review}<p class="notice" role="status">{say('roll.form.instead', { title: warningTitle(of.terms), advice: adviceWords(of.terms) })}</p>{/if}
  {#if review}
    {const { body } = $derived(review)}
    {const { terms } = $derived(body)}
    <div class="columns review" tabindex="-1" bind:this={summary}>
      <div>
        {#if body.remove?.length}<p class="notice"><strong>{say('roll.form.removed', { n: body.remove.length })}</strong> {namesOf(body.remove)}</p>{/if}
        {#each warnings.list as w (w.id)}
          {const shared = $derived(review.forecast.like?.[w.id]?.filter((id) => ticked.has(id)) ?? [])}
          {#if shared.length}
            <div class="notice">
              <p><strong>{say('roll.form.like', { title: warningTitle(w.terms), issuer: w.terms.issuer, advice: adviceWords(w.terms) })}</strong></p>
              <p>{#if w.may_change}<button type="button" disabled={busy} onclick={() => ([instead, review, fields.move] = [{ id: w.id, villages: review?.forecast.like?.[w.id] ?? [] }, undefined, fields.move || w.terms.move === true])}>{say('roll.form.like.update')}</button>{:else}{say('roll.form.like.others')}{/if}</p>
              <details open={shared.length <= 12}><summary>{say('roll.form.like.covers', { n: shared.length })}</summary>{namesOf(shared)}</details>
            </div>
          {/if}
        {/each}
        <Terms {terms} facts="{terms.issuer} · {say('roll.until', { time: minuteWords(terms.until * 1000) })}" />
        {#if !warnings.plain && review.forecast.way !== 'page'}<Voice bind:spoken bind:speaking client={desk.client} {body} {of} />{/if}
        {#if fields.first.trim()}<p><strong>{say('roll.form.first.are', { n: body.first?.length ?? 0 })}</strong> {namesOf(body.first)}</p>{/if}
        <ul aria-label={say('roll.form.villages')}>
          {#each byTownship(chosen) as t (t.name)}
            <li><strong>{t.name} {say('roll.form.count', { n: t.villages.length })}</strong> <span class="quiet">{t.villages.map((v) => v.name).join(say('roll.and'))}</span></li>
          {/each}
        </ul>
      </div>
      <div><Forecast forecast={spoken.taken?.forecast ?? review.forecast} isChange={of !== undefined} /></div>
    </div>
    <div class="foot">
      <button type="button" class="act" disabled={busy || speaking || older.length > 0} onclick={() => attempt(() => send(body))}>{say(of ? 'roll.form.send.change' : terms.drill ? 'roll.form.send.drill' : 'roll.form.send')}</button>
      <button type="button" disabled={busy} onclick={() => (review = undefined)}>{say('roll.form.back')}</button>
      <Trouble said={trouble} />
    </div>
  {:else}
    <form onsubmit={submit}>
      <div class="columns">
        {#if villages}<VillageChoice county={desk.county} {villages} {warned} {ticked} plain={warnings.plain} bind:fields />
        {:else if busy}<p class="quiet">{say('app.loading')}</p>
        {:else}<p><button type="button" onclick={() => attempt(load)}>{say('signin.retry')}</button></p>{/if}
        <TermsFields bind:fields before={of?.terms} {issued} />
      </div>
      <div class="foot end">
        <Trouble said={trouble} />
        <button class="act" disabled={busy || !villages}>{say('roll.form.next')}</button>
      </div>
    </form>
  {/if}
</Dialog>

<style>
  .columns {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 380px), 1fr));
    gap: 12px 24px;
  }
  .review {
    margin-bottom: 12px;
    outline: none;
  }
  li, .notice > * + * {
    margin-top: 8px;
  }
  .notice {
    margin-bottom: 10px;
  }
  /* The button that sends is not where a second click on the first step's button lands. */
  .foot {
    position: sticky;
    bottom: -20px;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 10px;
    margin: -6px 0 -20px;
    padding: 6px 0 14px;
    background: var(--ground);
  }
  .end {
    justify-content: flex-end;
  }
  .act {
    min-width: 12em;
  }
</style>
