<script lang="ts">
  import type { Roster, RosterSlot } from '../../lib/api/api';
  import { Problem } from '../../lib/api/client';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { saveDraft, draftOf } from '../../lib/outbox/draft.svelte';
  import { newID } from '../../lib/browser/ids';
  import Dialog from '../../parts/Dialog.svelte';
  import { whyWords } from '../../words/phrases';
  import { reasonOf } from '../../words/reason';
  import { say } from '../../words/words.svelte';
  import { dayOf, flawTimes, fromInput, mondayOf, plusDays, slotTimes } from '../../lib/time/times';
  import RosterPerson from './RosterPerson.svelte';

  // A post's roster for a week, with its gaps and conflicts. The roster is a plan; each person's own switch decides whether
  // they are on duty.
  const { desk, close }: { desk: Desk; close: () => void } = $props();

  type Draft = Pick<RosterSlot, 'person' | 'duty' | 'from' | 'until'>;
  const duties = ['dispatcher', 'duty_officer', 'patrol'] as const;
  const week = 7;

  let picked = $state<string>();
  /** This station's own post, unless another is picked. */
  const post = $derived(picked ?? (desk.county.desks.find((d) => d.post === desk.county.station) ?? desk.county.desks[0])?.post ?? '');
  let monday = $state(mondayOf(clock.now));
  let roster = $state<Roster>();
  let draft = $state<Draft[]>([]);
  let changed = $state(false);
  let trouble = $state('');
  let said = $state('');
  let person = $state('');
  let duty = $state<Draft['duty']>('dispatcher');
  let date = $state(dayOf(clock.now));
  let from = $state('08:00');
  let until = $state('20:00');

  const end = $derived(plusDays(monday, week));
  const name = (id: string): string => desk.county.nameOf(id);
  const stationName = (id: string): string => desk.county.stationName(id);
  const days = $derived([...Array(week).keys()].map((k) => plusDays(monday, k)));

  async function load(): Promise<void> {
    if (!post) return;
    try {
      const q = new URLSearchParams({ post, from: monday.toISOString(), until: end.toISOString() });
      const found = await desk.client.get<Roster>(`/v1/roster?${q}`);
      await desk.county.people.prepare(found.slots.map((s) => s.person));
      roster = found;
      if (!changed) draft = roster.slots.filter((s) => new Date(s.from) >= monday && new Date(s.from) < end);
    } catch (e) {
      trouble = reasonOf(e);
    }
  }

  /** The draft's name for a week with unsaved changes. */
  const unsaved = $derived(`roster.${post}.${dayOf(monday)}`);

  $effect(() => {
    const before = draftOf(unsaved)?.['slots'] as Draft[] | undefined;
    changed = before !== undefined;
    if (before) draft = before;
    void load();
  });
  $effect(() => {
    if (changed) saveDraft(unsaved, { slots: $state.snapshot(draft) });
  });

  function add(e: SubmitEvent): void {
    e.preventDefault();
    const begin = fromInput(`${date}T${from}`);
    let over = fromInput(`${date}T${until}`);
    if (over <= begin) over = plusDays(over, 1); // ends after midnight
    if (!person || Number.isNaN(begin.getTime())) return;
    draft = [...draft, { person, duty, from: begin.toISOString(), until: over.toISOString() }].sort((a, b) => a.from.localeCompare(b.from));
    changed = true;
    said = '';
  }

  /** Copies last week's roster as a draft. */
  async function copy(): Promise<void> {
    const before = plusDays(monday, -week);
    const q = new URLSearchParams({ post, from: before.toISOString(), until: monday.toISOString() });
    const old = await desk.client.get<Roster>(`/v1/roster?${q}`);
    draft = old.slots
      .filter((s) => new Date(s.from) >= before)
      .map((s) => ({ ...s, from: plusDays(s.from, week).toISOString(), until: plusDays(s.until, week).toISOString() }));
    changed = true;
  }

  async function save(): Promise<void> {
    trouble = '';
    try {
      const slots = draft.map((s) => ({ person: s.person, duty: s.duty, from: s.from, until: s.until }));
      await desk.client.post('/v1/roster', { id: newID(), post, from: monday.toISOString(), until: end.toISOString(), slots });
      changed = false;
      saveDraft(unsaved, undefined);
      said = say('roster.saved');
      setTimeout(() => void load(), 800); // takes effect once it is on the record
    } catch (e) {
      const lost = e instanceof Problem ? e.body.lost : undefined;
      trouble = e instanceof Problem ? whyWords({ ...e.body, detail: e.message }) : reasonOf(e);
      if (lost) trouble += ` ${say('dispatch.lost.by', { person: name(lost.by), time: timeOf(lost.at, clock.now) })}`;
    }
  }
</script>

<Dialog title={say('roster.title')} wide {close}>
  <div class="row">
    <label>
      {say('handover.post')}
      <select value={post} onchange={(e) => (picked = e.currentTarget.value)} data-first>
        {#each desk.county.desks as d (d.post)}<option value={d.post}>{stationName(d.post)}</option>{/each}
      </select>
    </label>
    <button type="button" onclick={() => (monday = plusDays(monday, -week))}>{say('roster.before')}</button>
    <strong class="figures">{say('roster.week', { from: dayOf(monday), until: dayOf(plusDays(monday, week - 1)) })}</strong>
    <button type="button" onclick={() => (monday = plusDays(monday, week))}>{say('roster.after')}</button>
    <button type="button" onclick={copy}>{say('roster.copy')}</button>
    <button type="button" onclick={() => window.print()}>{say('handover.print')}</button>
  </div>
  <p class="quiet">{say('roster.plan')}</p>
  {#if trouble}<p role="alert" class="notice">{trouble}</p>{/if}
  {#if said && !changed}<p role="status">{said}</p>{/if}
  {#if roster?.flaws.length && !changed}
    <ul class="notice" aria-label={say('roster.flaws')}>
      {#each roster.flaws as f (f.what + f.from + (f.person ?? '') + (f.other ?? ''))}
        <li>
          {flawTimes(f.from, f.until)}
          {#if f.what === 'twice'}
            {say('roster.twice', { person: name(f.person ?? '') })}{f.other ? ` ${stationName(f.other)}` : ''}
          {:else}
            {say(`roster.${f.what}`, { post: stationName(f.post) })}
          {/if}
        </li>
      {/each}
    </ul>
  {/if}
  <table>
    <thead><tr><th>{say('roster.day')}</th><th>{say('roster.slots')}</th></tr></thead>
    <tbody>
      {#each days as d (d.getTime())}
        <tr>
          <th scope="row" class="figures">{dayOf(d)}</th>
          <td>
            {#each draft.filter((s) => dayOf(s.from) === dayOf(d)) as s (s.person + s.duty + s.from)}
              <span class="slot">
                <span class="figures">{slotTimes(s.from, s.until)}</span>
                <strong>{name(s.person)}</strong>
                {say(`duty.${s.duty}`)}
                <button
                  type="button"
                  class="plain"
                  aria-label={say('roster.remove', { person: name(s.person), time: slotTimes(s.from, s.until) })}
                  onclick={() => {
                    draft = draft.filter((x) => x !== s);
                    changed = true;
                  }}>✕</button
                >
              </span>
            {/each}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
  <form class="row add" onsubmit={add}>
    <label>
      {say('roster.duty')}
      <select bind:value={duty}>
        {#each duties as d (d)}<option value={d}>{say(`duty.${d}`)}</option>{/each}
      </select>
    </label>
    <RosterPerson {desk} {post} {duty} bind:person />
    <label>{say('roster.day')}<input type="date" bind:value={date} min={dayOf(monday)} max={dayOf(plusDays(monday, week - 1))} required /></label>
    <label>{say('roster.from')}<input type="time" bind:value={from} required /></label>
    <label>{say('roster.until')}<input type="time" bind:value={until} required /></label>
    <button type="submit">{say('roster.add')}</button>
    <button type="button" class="act" disabled={!changed} onclick={save}>{say('roster.save')}</button>
  </form>
</Dialog>

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    gap: 8px 12px;
    margin-bottom: 8px;
  }
  .row label {
    display: flex;
    flex-direction: column;
  }
  .notice {
    margin: 6px 0;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 4px 8px;
    border-bottom: 1px solid var(--line);
    text-align: left;
    vertical-align: top;
  }
  .slot {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    margin: 2px 14px 2px 0;
  }
  .add {
    margin-top: 10px;
  }
  @media print {
    .add,
    .row button {
      display: none;
    }
    :global(.dispatch) {
      display: none !important;
    }
  }
</style>
