<script lang="ts">
  import { untrack } from 'svelte';
  import type { HandoverIncident, HandoverSheet, WarningView } from '../../lib/api/api';
  import { Problem } from '../../lib/api/client';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { newID } from '../../lib/browser/ids';
  import { paced } from '../../lib/time/paced';
  import Dialog from '../../parts/Dialog.svelte';
  import Written from '../../parts/Written.svelte';
  import { whyWords } from '../../words/phrases';
  import { reasonOf } from '../../words/reason';
  import { say } from '../../words/words.svelte';
  import { inHandoverOrder, isUnread, readOf, standsOut, type Read } from './handover';
  import HandoverRow from './HandoverRow.svelte';
  import WarningLine from './warning/WarningLine.svelte';

  // The shift handover of a desk: the outgoing dispatcher writes notes, and the incoming one reads the sheet and confirms all of it
  // at once. What arrives or changes while he reads stands apart, and he confirms each of those by itself.
  const { desk, warnings, show, close }: { desk: Desk; warnings: WarningView[]; show: (w: WarningView) => void; close: () => void } = $props();

  let picked = $state<string>();
  /** This station's own post, unless another is picked. */
  const post = $derived(picked ?? (desk.county.desks.find((d) => d.post === desk.county.station) ?? desk.county.desks[0])?.post ?? '');
  let sheet = $state.raw<HandoverSheet>();
  let trouble = $state('');
  let busy = $state(false);
  /** After the handover the sheet stays as it was, to be printed. */
  let done = $state(false);
  const draft = new Draft('handover', { words: {} as Record<string, string>, whole: '' });
  const form = draft.value;
  /** The sheet as it was when it opened, or when he began to take over. */
  let read = $state.raw<Read>();
  /** The incident whose note is being written. */
  let chosen = $state('');

  const me = $derived(desk.session.person);
  const name = (id: string | undefined): string => desk.county.nameOf(id);
  const stationName = (id: string): string => desk.county.stationName(id);
  /** Frames carry who holds the desk; the sheet is requested. */
  const now = $derived(desk.county.desks.find((d) => d.post === post));
  const incoming = $derived(now?.incoming);
  const mine = $derived(incoming?.by === me?.id);
  const holds = $derived(now?.held?.by === me?.id);
  const dispatches = $derived(me?.roles.some((r) => r === 'dispatcher' || r === 'township_centre' || r === 'county_centre') ?? false);
  const clears = $derived(mine || holds || (me?.roles.some((r) => r === 'township_centre' || r === 'county_centre') ?? false));
  const rows = $derived(inHandoverOrder(sheet?.matters ?? []));
  const unread = $derived(rows.filter((m) => mine && !done && read && isUnread(m, read)));

  async function load(): Promise<void> {
    if (!post || done) return;
    sheet = await desk.client.get<HandoverSheet>(`/v1/desks/${post}/handover`);
    read ??= readOf(sheet.matters);
  }

  /** The delay of a refresh after a change, in ms; longer for a long sheet. */
  const [settleFor, settlePerRow] = [300, 5];
  const reload = paced(() => load().catch((e: unknown) => (trouble = reasonOf(e))));

  // New, briefed, acknowledged and closed incidents change the sheet.
  $effect(() => {
    void post;
    void JSON.stringify(now ?? {});
    for (const i of desk.county.incidents.values()) void i.status;
    reload(Math.max(settleFor, settlePerRow * untrack(() => sheet?.matters.length ?? 0)));
  });

  function leave(): void {
    if (done) draft.clear();
    close();
  }

  async function attempt(work: () => Promise<void>): Promise<void> {
    busy = true;
    trouble = '';
    await work().catch((e: unknown) => (trouble = e instanceof Problem ? refusalWords(e) : reasonOf(e)));
    busy = false;
  }

  async function ask(body: { withdrawn?: true }): Promise<void> {
    read = sheet && readOf(sheet.matters);
    await desk.client.post(`/v1/desks/${post}/ask`, { id: newID(), ...body });
    await load();
  }

  /** How often, and after how many ms, the sheet is read again until the record has the confirmations. */
  const [recordTries, recordEvery] = [30, 500];

  /** False if the sheet has changed. It bypasses the outbox: a late confirmation would be for an incident that may have changed since. */
  async function confirmAll(taking: string): Promise<boolean> {
    await load();
    for (const { incident } of rows.filter((m) => !m.acknowledged)) {
      if (unread.length) return false;
      if (!rows.some((m) => m.incident.id === incident.id)) continue; // it has ended meanwhile
      await desk.client.post(`/v1/incidents/${incident.id}/events`, { id: newID(), kind: 'taken_on', taking });
    }
    await load();
    // The leader counts only what is on the record.
    for (let k = 0; k < recordTries && rows.some((m) => m.provisional); k++) {
      await new Promise((resolve) => setTimeout(resolve, recordEvery));
      await load();
    }
    return unread.length === 0;
  }

  async function take(taking: string): Promise<void> {
    if (await confirmAll(taking)) {
      await desk.client.post(`/v1/desks/${post}/take`, { id: newID(), taking, words: form.whole.trim() });
      done = true;
    } else trouble = say('handover.changed');
  }

  function refusalWords(e: Problem): string {
    const why = whyWords({ ...e.body, detail: e.message });
    const lost = e.body.lost;
    return lost ? `${why} ${say('dispatch.lost.by', { person: name(lost.by), time: timeOf(lost.at, clock.now) })}` : why;
  }

  function brief(e: SubmitEvent, id: string): void {
    e.preventDefault();
    void desk.do(id, { kind: 'briefed', post, words: (form.words[id] ?? '').trim() });
    form.words = { ...form.words, [id]: '' };
    chosen = '';
  }
</script>

{#snippet list(all: HandoverIncident[], fresh: boolean)}
  <ol>
    {#each all as m (m.incident.id)}
      {const { id } = $derived(m.incident)}
      <HandoverRow {desk} row={m} whole={fresh || standsOut(m) || Boolean(form.words[id])} chosen={chosen === id} choose={() => (chosen = chosen === id ? '' : id)}>
        {#if fresh}
          <p class="say"><button type="button" onclick={() => (read = { ...read, ...readOf([m]) })}>{say('handover.read')}</button></p>
        {:else if dispatches && !done && (chosen === id || form.words[id])}
          <form class="say" onsubmit={(e) => brief(e, id)}>
            <input
              type="text"
              maxlength="2000"
              aria-label={say('handover.brief.words')}
              placeholder={say('handover.brief.words')}
              value={form.words[id] ?? ''}
              oninput={(e) => (form.words = { ...form.words, [id]: e.currentTarget.value })}
            />
            <button type="submit" disabled={!form.words[id]?.trim()}>{say('handover.brief')}</button>
          </form>
        {/if}
      </HandoverRow>
    {/each}
  </ol>
{/snippet}

<Dialog title={say('handover.title')} wide close={leave}>
  <div class="sheet">
    <div class="head">
      <label class="post">
        {say('handover.post')}
        <select value={post} onchange={(e) => ([picked, sheet, read] = [e.currentTarget.value, undefined, undefined])}>
          {#each desk.county.desks as d (d.post)}<option value={d.post}>{stationName(d.post)}</option>{/each}
        </select>
      </label>
      <p>
        {#if now?.held}{say('handover.held', { person: name(now.held.by), time: timeOf(now.held.at, clock.now) })}{:else}{say('handover.unheld')}{/if}
        {#if now?.on.length}<br />{say('handover.on', { people: now.on.map((s) => `${name(s.person)}（${say(`duty.${s.duty}`)}）`).join('、') })}{/if}
        {#if incoming}<br /><strong>{say('handover.incoming', { person: name(incoming.by), time: timeOf(incoming.at, clock.now) })}</strong>{/if}
      </p>
      <div class="acts">
        {#if !incoming && !holds && dispatches}<button type="button" class="act" data-first disabled={busy} onclick={() => attempt(() => ask({}))}>{say('handover.ask')}</button>{/if}
        {#if incoming && clears}<button type="button" disabled={busy} onclick={() => attempt(() => ask({ withdrawn: true }))}>{say('handover.withdraw')}</button>{/if}
        <button type="button" onclick={() => window.print()}>{say('handover.print')}</button>
      </div>
    </div>
    {#if now?.words}<p class="quiet"><Written text={say('handover.last', { words: now.words })} /></p>{/if}
    {#each warnings as w (w.id)}<WarningLine warning={w} {show} />{/each}

    {#if sheet}
      <h3>{say('handover.open', { n: rows.length })} {#if dispatches && !mine && !done}<span class="quiet hint">{say('handover.brief.how')}</span>{/if}</h3>
      {@render list(rows.filter((m) => !unread.includes(m)), false)}
      <p class="print quiet">{say('handover.printed', { time: timeOf(sheet.at, 0) })} · {say('handover.sign')}</p>
    {/if}
    <div class="foot">
      {#if unread.length}
        <section class="unread" aria-labelledby="unread">
          <h3 id="unread" aria-live="polite">{say('handover.unread', { n: unread.length })}</h3>
          {@render list(unread, true)}
        </section>
      {/if}
      {#if done}<p role="status" class="ok">✓ {say('handover.done')} {form.whole}</p>{/if}
      {#if trouble}<p role="alert" class="notice">{trouble}</p>{/if}
      {#if sheet && mine && incoming && !done}
        <div class="take">
          <input type="text" maxlength="2000" aria-label={say('handover.whole')} placeholder={say('handover.whole')} bind:value={form.whole} />
          <button type="button" class="act" disabled={busy || unread.length > 0} onclick={() => attempt(() => take(incoming.event))}>{say(busy ? 'handover.taking' : 'handover.take', { n: rows.length })}</button>
        </div>
      {/if}
    </div>
  </div>
</Dialog>

<style>
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 20px;
  }
  .post {
    display: flex;
    white-space: nowrap;
    align-items: center;
    gap: 8px;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  h3 {
    margin: 8px 0 2px;
    font-size: 15px;
  }
  .hint {
    margin-left: 12px;
    font-weight: 400;
  }
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(235px, 1fr));
    column-gap: 16px;
  }
  .ok {
    color: var(--fine);
  }
  .say,
  .take {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    padding: 4px 0;
  }
  input {
    flex: 1 1 200px;
    width: auto;
  }
  /* It stays in view, however long the sheet is. */
  .foot {
    position: sticky;
    bottom: -20px;
    margin-bottom: -20px;
    padding: 6px 0 12px;
    background: var(--ground);
  }
  .unread {
    max-height: 35vh;
    padding: 0 12px;
    border: 2px solid var(--g2);
    border-radius: 12px;
    overflow-y: auto;
  }
  .print {
    display: none;
  }
  @media print {
    .hint,
    .acts,
    .say,
    .take {
      display: none;
    }
    .foot {
      position: static;
    }
    .print {
      display: block;
      margin-top: 20px;
    }
    :global(.dispatch) {
      display: none !important;
    }
  }
</style>
