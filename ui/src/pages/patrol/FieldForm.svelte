<script lang="ts">
  import type { Evidence, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { photoPlaceholder, voicePlaceholder } from '../../lib/outbox/outbox.svelte';
  import { stepsFor } from '../../lib/incident/outcomes';
  import { fromInput } from '../../lib/time/times';
  import { formatVoice } from '../../lib/sound/voice';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import VoiceInput from '../../parts/VoiceInput.svelte';
  import { chosen, say } from '../../words/words.svelte';
  import { withUnsent } from './closing.svelte';

  // Reports from the scene: a step that was done, or a note, with a photo or said instead of written.
  const { desk, incident: i, done }: { desk: Desk; incident: Shown; done: () => void } = $props();

  // svelte-ignore state_referenced_locally
  const draft = new Draft(`field.${i.id}`, { step: '', result: '', due: '', words: '' });
  const v = draft.value;
  let photo = $state<Blob>();
  let voice = $state<Blob>();

  const steps = $derived(stepsFor(withUnsent(desk, i), desk.county.category(i.category), desk.session.person?.roles));
  const step = $derived(steps.find((s) => s.id === v.step));
  /** The text also stands for what the step requires in writing, such as an agreement. */
  const written = $derived((step?.evidence ?? []).filter((k) => k !== 'photo' && k !== 'voice' && k !== 'words'));
  const lacksPhoto = $derived(Boolean(step?.evidence?.includes('photo')) && !photo);

  function send(e: SubmitEvent): void {
    e.preventDefault();
    const text = v.words.trim();
    const list: Evidence[] = [
      ...(text ? ['words' as const, ...written].map((kind) => ({ kind, words: text })) : []),
      ...(photo ? [{ kind: 'photo' as const, sha256: photoPlaceholder }] : []),
      ...(voice ? [{ kind: 'voice' as const, sha256: voicePlaceholder }] : []),
    ];
    const evidence = list.length ? { evidence: list } : {};
    const item = desk.do(
      i.id,
      step
        ? {
            kind: 'stepped',
            step: step.id,
            ...(v.result ? { result: v.result } : {}),
            ...(v.due ? { due: fromInput(v.due).toISOString() } : {}),
            ...(text ? { words: text } : {}),
            ...evidence,
          }
        : { kind: 'feedback', words: text, ...evidence },
      photo,
      voice,
    );
    draft.sent(item);
    done();
  }
</script>

<form onsubmit={send} aria-label={say('course.feedback')}>
  {#if steps.length}
    <label>
      {say('course.which')}
      <select bind:value={v.step} onchange={() => (v.result = '')}>
        <option value="">{say('course.feedback')}</option>
        {#each steps as s (s.id)}<option value={s.id}>{s.name[chosen.language]}</option>{/each}
      </select>
    </label>
  {/if}
  {#if step?.results?.length}
    <label>
      {say('course.result')}
      <select bind:value={v.result} required>
        {#each step.results as r (r.id)}<option value={r.id}>{r.name[chosen.language]}</option>{/each}
      </select>
    </label>
  {/if}
  {#if step?.dated}<label>{say('course.due')} <input type="datetime-local" bind:value={v.due} required /></label>{/if}
  {#if lacksPhoto}<p class="quiet">{say('course.photo')}</p>{/if}
  <PhotoInput bind:photo />
  {#if desk.county.knows(formatVoice)}<VoiceInput bind:voice />{/if}
  <label>{say('course.words')}<textarea rows="2" bind:value={v.words} required={written.length > 0 || ((!step || step.evidence?.includes('words')) && !voice)} maxlength="1000"></textarea></label>
  <button type="submit" class="act" disabled={lacksPhoto}>{say('dispatch.confirm')}</button>
</form>

<style>
  .act {
    min-height: 56px;
  }
</style>
