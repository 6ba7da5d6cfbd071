<script lang="ts">
  import type { Action, Grade, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { pointOf } from '../../lib/geo/geo';
  import Dialog from '../../parts/Dialog.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import { ringWords } from '../../words/phrases';
  import { roleWords } from '../../words/roles.svelte';
  import { chosen, say, type Key } from '../../words/words.svelte';
  import ClosingRequirements from './ClosingRequirements.svelte';
  import Forecast from './Forecast.svelte';
  import { photoPlaceholder } from '../../lib/outbox/outbox.svelte';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import TimersEnd from '../../parts/TimersEnd.svelte';
  import type { Decision } from './decision';
  import { nextPossibleStep, isAllowedFor, missingSteps } from '../../lib/incident/requiredsteps';
  import { titleWords } from './titles';

  // One dialog for the decisions that need a text or a choice; the decision decides which fields it shows.
  const {
    desk,
    incident: i,
    decision,
    close,
    step,
  }: { desk: Desk; incident: Shown; decision: Decision; close: () => void; /** opens the form of one step instead */ step: (id: string) => void } = $props();

  const titles: Record<Decision, Key> = {
    graded: 'dispatch.grade',
    wave: 'dispatch.widen.title',
    resolved: 'dispatch.resolve',
    cancelled: 'dispatch.cancel',
    stood_down: 'dispatch.standdown',
    void: 'dispatch.void',
    note: 'dispatch.addnote',
  };
  const grades: Grade[] = [1, 2, 3, 4];
  /** Rings in metres for categories without their own: 1, 3 and 8 km and the whole county. */
  const county = 1e6;
  const usual = [1000, 3000, 8000, county];

  /** The alarm has ended but the incident is open: a new wave calls people again, the nearest first. */
  const anew = $derived(!i.alarm?.open);
  const widest = $derived(anew ? 0 : Math.max(0, ...(i.waves ?? []).filter((w) => !w.around).map((w) => w.ring)));
  const rings = $derived((desk.county.category(i.category)?.rings ?? usual).filter((r) => r > widest));
  const choices = $derived(rings.length ? rings : [county]);

  const point = $derived(pointOf(i.place));

  const codes = $derived(desk.county.category(i.category)?.codes ?? []);

  // The dialog opens anew for each decision and starts with the incident's current values.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`${decision}.${i.id}`, {
    grade: i.grade as number,
    ring: 0,
    wide: false,
    skill: '',
    code: i.claimed ?? desk.county.category(i.category)?.codes?.[0]?.id ?? '',
    words: '',
  });
  const form = draft.value;

  let photo = $state<Blob>();

  const lacksWords = $derived(
    Boolean(desk.county.category(i.category)?.evidence?.includes('words')) && !i.evidence?.some((e) => e.kind === 'words'),
  );
  const first = $derived(decision === 'resolved' ? missingSteps(i, desk.county.category(i.category), form.code) : []);
  const next = $derived(first[0] && nextPossibleStep(i, desk.county.category(i.category), first[0]));
  const needsWords = $derived((decision === 'note' && !photo) || decision === 'cancelled' || decision === 'void' || (decision === 'resolved' && lacksWords));

  function action(): Action {
    const text = form.words.trim();
    const reason = text ? { reason: text } : {};
    switch (decision) {
      case 'graded':
        return { kind: 'graded', grade: form.grade as Grade, ...reason };
      case 'wave':
        return { kind: 'wave', wave: Math.max(0, ...(i.waves ?? []).map((w) => w.number)) + 1, ring: form.ring || (choices[0] ?? county), ...(anew ? { continues: true } : {}), ...(form.wide ? { wide: true } : {}), ...(form.skill ? { skills: [form.skill] } : {}), ...reason };
      case 'resolved':
        return { kind: 'resolved', code: form.code, ...(text ? { words: text } : {}), ...(photo ? { evidence: [{ kind: 'photo', sha256: photoPlaceholder }] } : {}) };
      case 'cancelled':
        return { kind: 'cancelled', reason: text };
      case 'stood_down':
        return { kind: 'stood_down', ...reason };
      case 'void':
        return { kind: 'registered', void: true, ...reason };
      case 'note':
        return { kind: 'note', ...(text ? { words: text } : {}), ...(photo ? { photo: photoPlaceholder } : {}) };
    }
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    draft.sent(desk.decide(i, action(), photo));
    close();
  }
</script>

<Dialog title={say(decision === 'wave' && anew ? 'dispatch.anew' : titles[decision])} {close}>
  <form onsubmit={submit}>
    <p class="quiet">{titleWords(desk, i)}</p>
    {#if decision === 'graded'}
      <fieldset>
        <legend class="hidden">{say('dispatch.grade')}</legend>
        {#each grades as g (g)}
          <label class="choice"><input type="radio" name="grade" value={g} bind:group={form.grade} /> <GradeMark grade={g} word /></label>
        {/each}
      </fieldset>
    {:else if decision === 'wave'}
      <fieldset>
        <legend class="hidden">{say('dispatch.widen.title')}</legend>
        {#each choices as r, n (r)}
          <label class="choice">
            <input type="radio" name="ring" value={r} checked={(form.ring || choices[0]) === r} onchange={() => (form.ring = r)} data-first={n ? undefined : ''} />
            {ringWords(r)}
          </label>
        {/each}
      </fieldset>
      <label class="choice"><input type="checkbox" bind:checked={form.wide} /> {say('dispatch.widen.wide')}</label>
      {#if desk.county.skills.length}
        <label>
          {say('dispatch.widen.skill')}
          <select bind:value={form.skill}>
            <option value="">{say('dispatch.widen.skill.any')}</option>
            {#each desk.county.skills as s (s.id)}<option value={s.id}>{s.name[chosen.language]}</option>{/each}
          </select>
        </label>
      {/if}
      {#if point && !form.skill}<Forecast {desk} query={`category=${i.category}&lon=${point.lon}&lat=${point.lat}&wide=${form.wide}`} rings={choices} />{/if}
    {:else if decision === 'resolved' && codes.length === 0}
      <label>{say('dispatch.resolve.code')} <input bind:value={form.code} required maxlength="40" data-first /></label>
    {:else if decision === 'resolved'}
      <label>
        {say('dispatch.resolve.code')}
        <select bind:value={form.code} data-first>
          {#each codes as c (c.id)}<option value={c.id}>{c.name[chosen.language]}</option>{/each}
        </select>
      </label>
    {/if}
    {#if next && first[0]}
      <p class="first">
        <strong>{say('desk.first.step', { what: first.map((r) => r.name[chosen.language]).join('、') })}</strong>
        {#if next.by?.length}<span class="quiet">{roleWords(next.by)}</span>{/if}
      </p>
      {#if isAllowedFor(next, desk.session.person?.roles)}
        <button type="button" class="act" onclick={() => step(next.id)}>{say('desk.first.do', { what: next.name[chosen.language] })}</button>
      {/if}
    {:else}
      {#if decision === 'resolved'}<ClosingRequirements category={desk.county.category(i.category)} />{/if}
      <label>
        {say(decision === 'note' ? 'dispatch.addnote.words' : decision === 'resolved' ? 'dispatch.resolve.words' : 'dispatch.reason')}
        <textarea rows="3" bind:value={form.words} required={needsWords} maxlength="1000" data-first></textarea>
      </label>
      {#if decision === 'resolved' || decision === 'note'}<PhotoInput bind:photo />{/if}
      {#if decision === 'resolved' || decision === 'cancelled' || decision === 'void'}<TimersEnd {desk} incident={i} />
      {:else if decision === 'stood_down'}<TimersEnd {desk} incident={i} goOn />{/if}
      <button type="submit" class="act">{say('dispatch.confirm')}</button>
    {/if}
  </form>
</Dialog>

<style>
  .first {
    display: grid;
    padding: 10px 14px;
    border-radius: 14px;
    background: var(--honey-soft);
  }
</style>
