<script lang="ts">
  import { untrack } from 'svelte';
  import type { HandoverIncident, HandoverSheet } from '../../lib/api/api';
  import { Problem } from '../../lib/api/client';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { newID } from '../../lib/browser/ids';
  import { paced } from '../../lib/time/paced';
  import Dialog from '../../parts/Dialog.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import Recorded from '../../parts/Recorded.svelte';
  import Written from '../../parts/Written.svelte';
  import { categoryWords, placeWords, whyWords } from '../../words/phrases';
  import { reasonOf } from '../../words/reason';
  import { say, sayName } from '../../words/words.svelte';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';

  // The shift handover of a desk: the outgoing dispatcher briefs each open incident, and the incoming one acknowledges each
  // and then takes over the desk.
  const { desk, close }: { desk: Desk; close: () => void } = $props();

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
  let box = $state<HTMLElement>();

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
  const left = $derived(sheet?.matters.filter((m) => !m.acknowledged).length ?? 0);

  async function load(): Promise<void> {
    if (!post || done) return;
    try {
      sheet = await desk.client.get<HandoverSheet>(`/v1/desks/${post}/handover`);
    } catch (e) {
      trouble = reasonOf(e);
    }
  }

  /** The delay of a refresh after a change, in ms; longer for a long sheet. */
  const [settleFor, settlePerRow] = [300, 5];
  const reload = paced(load);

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

  async function take(taking: string): Promise<void> {
    await load();
    await ask('take', { taking, words: form.whole.trim() });
    done = !trouble;
  }

  async function ask(path: string, body: Record<string, unknown>): Promise<void> {
    busy = true;
    trouble = '';
    try {
      await desk.client.post(`/v1/desks/${post}/${path}`, { id: newID(), ...body });
    } catch (e) {
      trouble = e instanceof Problem ? refusalWords(e) : reasonOf(e);
    }
    busy = false;
    if (path === 'ask') await load();
  }

  function refusalWords(e: Problem): string {
    const why = whyWords({ ...e.body, detail: e.message });
    const lost = e.body.lost;
    return lost ? `${why} ${say('dispatch.lost.by', { person: name(lost.by), time: timeOf(lost.at, clock.now) })}` : why;
  }

  function brief(m: HandoverIncident): void {
    const text = (form.words[m.incident.id] ?? '').trim();
    if (!text) return;
    void desk.do(m.incident.id, { kind: 'briefed', post, words: text });
    form.words = { ...form.words, [m.incident.id]: '' };
  }

  function acknowledge(m: HandoverIncident): void {
    if (!incoming) return;
    const text = (form.words[m.incident.id] ?? '').trim();
    void desk.do(m.incident.id, { kind: 'taken_on', taking: incoming.event, ...(text ? { words: text } : {}) });
    form.words = { ...form.words, [m.incident.id]: '' };
    // Move the focus to the next incident.
    const all = Array.from(box?.querySelectorAll<HTMLElement>('[data-ack]') ?? []);
    const at = all.findIndex((b) => b.dataset['ack'] === m.incident.id);
    (all[at + 1] ?? all[at - 1])?.focus();
  }
</script>

<Dialog title={say('handover.title')} wide close={leave}>
  <div class="sheet" bind:this={box}>
    <div class="head">
      <label class="post">
        {say('handover.post')}
        <select value={post} onchange={(e) => (picked = e.currentTarget.value)}>
          {#each desk.county.desks as d (d.post)}<option value={d.post}>{stationName(d.post)}</option>{/each}
        </select>
      </label>
      <p>
        {#if now?.held}{say('handover.held', { person: name(now.held.by), time: timeOf(now.held.at, clock.now) })}{:else}{say('handover.unheld')}{/if}
        {#if now?.on.length}<br />{say('handover.on', { people: now.on.map((s) => `${name(s.person)}（${say(`duty.${s.duty}`)}）`).join('、') })}{/if}
        {#if incoming}<br /><strong>{say('handover.incoming', { person: name(incoming.by), time: timeOf(incoming.at, clock.now) })}</strong>{/if}
      </p>
      <div class="acts">
        {#if !incoming && !holds && dispatches}<button type="button" class="act" data-first disabled={busy} onclick={() => ask('ask', {})}>{say('handover.ask')}</button>{/if}
        {#if incoming && clears}<button type="button" disabled={busy} onclick={() => ask('ask', { withdrawn: true })}>{say('handover.withdraw')}</button>{/if}
        <button type="button" onclick={() => window.print()}>{say('handover.print')}</button>
      </div>
    </div>
    {#if done}<p role="status" class="ok">✓ {say('handover.done')} {form.whole}</p>{/if}
    {#if trouble}<p role="alert" class="notice">{trouble}</p>{/if}
    {#if now?.words}<p class="quiet"><Written text={say('handover.last', { words: now.words })} /></p>{/if}

    {#if sheet}
      <h3>
        {say('handover.open', { n: sheet.matters.length })}
        {#if incoming}<span class="figures">{left ? say('handover.left', { n: left }) : say('handover.all')}</span>{/if}
      </h3>
      <ol>
        {#each sheet.matters as m (m.incident.id)}
          {@const i = m.incident}
          <li class:done={m.acknowledged} class:sealed={i.sealed}>
            <p class="what">
              {#if i.drill}<DrillMark />{/if}<DeviceMark of={i} category={desk.county.category(i.category)} />
              <GradeMark grade={i.grade} />
              <strong>{categoryWords(desk.county.category(i.category), i.category)}</strong>
              <span>{sayName('status', i.status)}</span>
              <span class="told">{placeWords(i.place, desk.county.gridName)}</span>
              <time class="figures">{timeOf(i.raised_at, clock.now)}</time>
            </p>
            {#if i.note}<p class="told"><Written text={i.note} /></p>{/if}
            {#each m.said as s (s.at + s.by)}
              <p class="said"><strong>{name(s.by)}</strong> <span class="figures quiet">{timeOf(s.at, clock.now)}</span> <Written text={s.words} /></p>
            {/each}
            {#if m.acknowledged}
              <p class="ok">
                ✓ {say('handover.acked', { person: name(m.acknowledged.by), time: timeOf(m.acknowledged.at, clock.now) })}
                <span class="told"><Written text={m.words} /></span>
                {#if m.provisional}<Recorded />{/if}
              </p>
            {:else if mine || !incoming || holds}
              <div class="say">
                <input
                  type="text"
                  maxlength="2000"
                  aria-label={say(mine ? 'handover.ack.words' : 'handover.brief.words')}
                  placeholder={say(mine ? 'handover.ack.words' : 'handover.brief.words')}
                  value={form.words[i.id] ?? ''}
                  oninput={(e) => (form.words = { ...form.words, [i.id]: e.currentTarget.value })}
                />
                {#if mine}
                  <button type="button" class="act" data-ack={i.id} onclick={() => acknowledge(m)}>{say('handover.ack')}</button>
                {:else if dispatches}
                  <button type="button" onclick={() => brief(m)} disabled={!(form.words[i.id] ?? '').trim()}>{say('handover.brief')}</button>
                {/if}
              </div>
            {/if}
          </li>
        {/each}
      </ol>
      {#if mine && incoming && !done}
        <form
          class="take"
          onsubmit={(e) => {
            e.preventDefault();
            void take(incoming.event);
          }}
        >
          <label>{say('handover.whole')}<textarea rows="2" maxlength="2000" bind:value={form.whole}></textarea></label>
          <button type="submit" class="act" disabled={busy || left > 0}>{left ? say('handover.left', { n: left }) : say('handover.take')}</button>
        </form>
      {/if}
      <p class="print quiet">{say('handover.printed', { time: timeOf(sheet.at, 0) })} · {say('handover.sign')}</p>
    {/if}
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
    display: flex;
    justify-content: space-between;
    margin: 14px 0 4px;
    padding-bottom: 2px;
    border-bottom: 1px solid var(--line);
    font-size: 15px;
  }
  li {
    padding: 8px 0;
    border-bottom: 1px solid var(--line);
  }
  .what {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 12px;
  }
  .said {
    padding-left: 10px;
    border-left: 4px solid var(--act);
  }
  .ok {
    color: var(--fine);
  }
  .say {
    display: flex;
    gap: 8px;
    margin-top: 4px;
  }
  .say input {
    flex: 1;
    min-width: 0;
  }
  .take {
    display: flex;
    flex-direction: column;
    gap: 8px;
    margin-top: 12px;
  }
  .notice {
    margin-top: 8px;
  }
  .print {
    display: none;
  }
  @media print {
    .sealed .told,
    .sealed .said,
    .acts,
    .say,
    .take {
      display: none;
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
