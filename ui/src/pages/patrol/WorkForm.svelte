<script lang="ts">
  import type { Action, Evidence, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { photoPlaceholder, voicePlaceholder } from '../../lib/outbox/item';
  import { stepsFor, wayTo } from '../../lib/incident/outcomes';
  import { isDone } from '../../lib/incident/requiredsteps';
  import { formatVoice } from '../../lib/sound/voice';
  import { fromInput } from '../../lib/time/times';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import VoiceInput from '../../parts/VoiceInput.svelte';
  import { chosen, say } from '../../words/words.svelte';
  import { withUnsent } from './closing.svelte';

  // Reports work: a step of the category with its result, or a note, with a photo or said instead of written.
  const { desk, incident: i, stepping, wanted = '', ends = false, done }: {
    desk: Desk;
    incident: Shown;
    stepping: boolean;
    /** The step to open on; empty: the next. */
    wanted?: string;
    /** The note may name an outcome. */
    ends?: boolean;
    done: () => void;
  } = $props();

  const category = $derived(desk.county.category(i.category));
  const known = $derived(withUnsent(desk, i));
  const steps = $derived(stepsFor(known, category, desk.session.person?.roles));
  const codes = $derived((category?.codes ?? []).filter((c) => !wayTo(c.id, known, category, desk.session.person?.roles).barred));
  // svelte-ignore state_referenced_locally
  const first = wanted || (steps.find((s) => !isDone(known, s)) ?? steps[0])?.id;
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`work.${i.id}.${stepping ? 'step' : 'word'}`, { step: first ?? '', result: '', when: '', code: '', words: '' });
  const v = draft.value;
  // svelte-ignore state_referenced_locally
  if (wanted && v.step !== wanted) [v.step, v.result] = [wanted, ''];
  let photo = $state<Blob>();
  let voice = $state<Blob>();

  const step = $derived(steps.find((s) => s.id === v.step));
  const lacksPhoto = $derived(stepping && Boolean(step?.evidence?.includes('photo')) && !photo);
  const needsWords = $derived(stepping ? Boolean(step?.evidence?.some((k) => k !== 'photo' && !(k === 'voice' && voice))) : !voice);

  /** The evidence: the photo, the recording, and the text as each kind that the step requires, or the category once it is settled. */
  function evidence(text: string): { evidence?: Evidence[] } {
    const required = stepping ? (step?.evidence ?? []).filter((k) => k !== 'words') : v.code ? (category?.evidence ?? []) : [];
    const kinds = [...required.filter((k) => k !== 'photo' && k !== 'voice'), ...(stepping || ends ? [] : ['words' as const])];
    const list: Evidence[] = [
      ...(text ? kinds.map((kind) => ({ kind, words: text })) : []),
      ...(photo ? [{ kind: 'photo' as const, sha256: photoPlaceholder }] : []),
      ...(voice ? [{ kind: 'voice' as const, sha256: voicePlaceholder }] : []),
    ];
    return list.length ? { evidence: list } : {};
  }

  function send(e: SubmitEvent): void {
    e.preventDefault();
    const text = v.words.trim();
    const action: Action = stepping
      ? {
          kind: 'stepped',
          step: v.step,
          ...(v.result ? { result: v.result } : {}),
          ...(text ? { words: text } : {}),
          ...(step?.dated && v.when ? { due: fromInput(v.when).toISOString() } : {}),
          ...evidence(text),
        }
      : { kind: 'feedback', words: text, ...(v.code ? { done: v.code } : {}), ...evidence(text) };
    draft.sent(desk.do(i.id, action, photo, voice));
    done();
  }
</script>

<form onsubmit={send}>
  {#if stepping}
    <label>
      {say('course.which')}
      <select bind:value={v.step} required onchange={() => (v.result = '')}>
        {#each steps as s (s.id)}<option value={s.id}>{s.name[chosen.language]}</option>{/each}
      </select>
    </label>
    {#if step?.results?.length}
      <fieldset>
        <legend>{say('course.result')}</legend>
        {#each step.results as r (r.id)}
          <label class="choice"><input type="radio" name="result" value={r.id} bind:group={v.result} required /> {r.name[chosen.language]}</label>
        {/each}
      </fieldset>
    {/if}
    {#if step?.dated}<label>{say('course.due')} <input type="datetime-local" bind:value={v.when} required /></label>{/if}
  {:else if ends}
    <label>
      {say('course.done')}
      <select bind:value={v.code}>
        <option value="">{say('course.notdone')}</option>
        {#each codes as c (c.id)}<option value={c.id}>{c.name[chosen.language]}</option>{/each}
      </select>
    </label>
  {/if}
  <label>
    {say(needsWords ? 'work.words.required' : 'patrol.word.words')}
    <textarea rows="3" bind:value={v.words} required={needsWords}></textarea><LengthLimit text={v.words} most={1000} />
  </label>
  {#if lacksPhoto}<p class="quiet">{say('course.photo')}</p>{/if}
  <PhotoInput bind:photo />
  {#if desk.county.knows(formatVoice)}<VoiceInput bind:voice />{/if}
  <button type="submit" class="act" disabled={lacksPhoto}>{say('patrol.save')}</button>
</form>
