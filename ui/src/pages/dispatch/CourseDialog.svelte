<script lang="ts">
  import { clock } from '../../lib/time/clock.svelte';
  import type { Action, Evidence, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { fromInput, inputTime } from '../../lib/time/times';
  import { photoPlaceholder } from '../../lib/outbox/item';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import { may } from '../../lib/incident/decisions';
  import Dialog from '../../parts/Dialog.svelte';
  import { codedWords } from '../../words/phrases';
  import { chosen, say, sayName, type Key } from '../../words/words.svelte';
  import type { CourseAction } from './decision';
  import { nextPossibleStep, isAllowedFor, isPossible } from '../../lib/incident/requiredsteps';
  import { titleWords } from './titles';

  // One dialog for all workflow actions; the action decides which fields it shows.
  const {
    desk,
    incident: i,
    action: of,
    step: wanted,
    close,
  }: { desk: Desk; incident: Shown; action: CourseAction; /** the step to select first */ step?: string | undefined; close: () => void } = $props();

  const titles: Record<CourseAction, Key> = {
    stepped: 'course.step',
    feedback: 'course.feedback',
    appointed: 'course.appoint',
    level_changed: 'course.level',
    returned: 'course.return',
    supervised: 'course.supervise',
    unmerged: 'course.unmerge',
    verified: 'course.verify',
    affected: 'course.party',
    reopened: 'course.reopen',
  };
  const levels = ['village', 'township', 'county'] as const;
  /** Kinds of written evidence. */
  const written = ['words', 'document', 'agreement', 'receipt'] as const;

  const category = $derived(desk.county.category(i.category));
  const steps = $derived((category?.steps ?? []).filter((s) => isAllowedFor(s, desk.session.person?.roles)));

  // The dialog opens anew for each action and starts with the incident's current values.
  // svelte-ignore state_referenced_locally
  const wish = of === 'appointed' ? i.wish : undefined;
  // svelte-ignore state_referenced_locally
  const begin = wanted ?? (steps.find((s) => isPossible(i, category, s) && !i.steps?.some((d) => d.step === s.id)) ?? steps[0])?.id ?? '';
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`${of}.${i.id}${of === 'stepped' && wanted ? `.${wanted}` : ''}`, {
    step: begin,
    result: '',
    when: inputTime(wish?.at),
    until: inputTime(wish?.until),
    off: false,
    done: '',
    words: '',
    kind: 'words' as (typeof written)[number],
    passed: true,
    level: (i.level ?? 'township') as (typeof levels)[number],
  });
  const form = draft.value;
  let photo = $state<Blob>();

  const step = $derived(steps.find((s) => s.id === form.step));
  const dated = $derived((of === 'stepped' && step?.dated) || (of === 'appointed' && !form.off));
  const tellsWhy = $derived((of === 'verified' && !form.passed) || (of === 'reopened' && may(i, 'note')));
  const lifting = $derived(of === 'supervised' && Boolean(i.supervision));
  const needsWords = $derived(
    ['feedback', 'level_changed', 'returned', 'supervised', 'unmerged', 'reopened', 'affected'].includes(of) || (of === 'verified' && !form.passed) || form.off,
  );

  /** The evidence: the text and the photo. */
  function evidence(text: string): { evidence?: Evidence[] } {
    const list: Evidence[] = [];
    if (text) list.push({ kind: form.kind, words: text });
    if (photo) list.push({ kind: 'photo', sha256: photoPlaceholder });
    return list.length ? { evidence: list } : {};
  }

  function action(): Action {
    const text = form.words.trim();
    const said = text ? { words: text } : {};
    switch (of) {
      case 'stepped':
        return {
          kind: 'stepped',
          step: form.step,
          ...(form.result ? { result: form.result } : {}),
          ...(form.when ? { due: fromInput(form.when).toISOString() } : {}),
          ...(text ? { words: text } : {}),
          ...evidence(text),
        };
      case 'feedback':
        return { kind: 'feedback', words: text, ...evidence(text), ...(form.done ? { done: form.done } : {}) };
      case 'appointed':
        if (form.off) return { kind: 'appointed', at: i.appointment?.at ?? new Date(clock.now).toISOString(), off: true, words: text };
        return { kind: 'appointed', at: fromInput(form.when).toISOString(), ...(form.until ? { until: fromInput(form.until).toISOString() } : {}), ...said };
      case 'level_changed':
        return { kind: 'level_changed', level: form.level, reason: text };
      case 'supervised':
        return { kind: 'supervised', reason: text, ...(lifting ? { lifted: true } : {}) };
      case 'returned':
      case 'unmerged':
      case 'reopened':
        return { kind: of, reason: text };
      case 'verified':
        return { kind: 'verified', passed: form.passed, ...said, ...(photo ? { evidence: [{ kind: 'photo', sha256: photoPlaceholder }] } : {}) };
      case 'affected':
        return { kind: 'affected', party: text };
    }
  }

  /** A call that was added to an open alarm has had none of its own. */
  const firstRing = $derived(of === 'unmerged' && !i.waves.length && desk.county.incidents.get(i.merged_into ?? '')?.alarm.open ? category?.rings[0] : undefined);

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const words = form.words.trim();
    draft.sent(desk.decide(i, action(), photo));
    if (of === 'reopened' && tellsWhy) void desk.do(i.id, { kind: 'note', words }); // the reason itself is kept from handlers
    if (firstRing) void desk.do(i.id, { kind: 'wave', wave: 2, ring: firstRing });
    close();
  }
</script>

<Dialog title={say(lifting ? 'course.lift' : titles[of])} {close}>
  <form onsubmit={submit}>
    <p class="quiet">{titleWords(desk, i)}</p>
    {#if firstRing}<p class="notice">{say('same.sounds')}</p>{/if}
    {#if of === 'stepped'}
      <label>
        {say('course.which')}
        <select bind:value={form.step} onchange={() => (form.result = '')} data-first>
          {#each steps as s (s.id)}<option value={s.id}>{s.name[chosen.language]}</option>{/each}
        </select>
      </label>
      {#if step && !isPossible(i, category, step)}
        <p><strong>{say('desk.first.step', { what: codedWords(category?.steps, nextPossibleStep(i, category, step).id) })}</strong></p>
      {/if}
      {#if step?.results?.length}
        <label>
          {say('course.result')}
          <select bind:value={form.result} required>
            {#each step.results as r (r.id)}<option value={r.id}>{r.name[chosen.language]}</option>{/each}
          </select>
        </label>
      {/if}
    {:else if of === 'feedback'}
      <label>
        {say('course.done')}
        <select bind:value={form.done} data-first>
          <option value="">{say('course.notdone')}</option>
          {#each category?.codes ?? [] as c (c.id)}<option value={c.id}>{codedWords(category?.codes, c.id)}</option>{/each}
        </select>
      </label>
    {:else if of === 'level_changed'}
      <label>
        {say('course.level')}
        <select bind:value={form.level} data-first>
          {#each levels as l (l)}<option value={l}>{sayName('level', l)}</option>{/each}
        </select>
      </label>
    {:else if of === 'verified'}
      <label class="choice"><input type="radio" name="passed" value={true} bind:group={form.passed} data-first /> {say('course.passed')}</label>
      <label class="choice"><input type="radio" name="passed" value={false} bind:group={form.passed} /> {say('course.failed')}</label>
    {/if}
    {#if of === 'appointed' && i.appointment}
      <label class="choice"><input type="checkbox" bind:checked={form.off} /> {say('course.off')}</label>
    {/if}
    {#if dated}
      <label>{say(of === 'stepped' ? 'course.due' : 'course.when')} <input type="datetime-local" bind:value={form.when} required /></label>
      {#if of === 'appointed'}<label>{say('course.until')} <input type="datetime-local" bind:value={form.until} min={form.when} /></label>{/if}
    {/if}
    {#if of === 'stepped' || of === 'feedback'}
      <label>
        {say('course.kind')}
        <select bind:value={form.kind}>
          {#each written as k (k)}<option value={k}>{sayName('evidence', k)}</option>{/each}
        </select>
      </label>
    {/if}
    <label>
      {say(of === 'affected' ? 'course.label' : tellsWhy ? 'redo.why' : 'course.words')}
      <textarea rows="3" bind:value={form.words} required={needsWords} maxlength={of === 'affected' ? 40 : 1000}></textarea>
    </label>
    {#if of === 'stepped' || of === 'feedback' || of === 'verified'}
      {#if step?.evidence?.includes('photo') && !photo}<p class="quiet">{say('course.photo')}</p>{/if}
      <PhotoInput bind:photo />
    {/if}
    <button type="submit" class="act" disabled={of === 'stepped' && (!step || !isPossible(i, category, step) || (step.evidence?.includes('photo') && !photo))}>{say('dispatch.confirm')}</button>
  </form>
</Dialog>
