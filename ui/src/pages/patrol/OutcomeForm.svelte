<script lang="ts">
  import { untrack } from 'svelte';
  import type { Coded, Evidence, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { photoPlaceholder } from '../../lib/outbox/item';
  import { endingsOf, lackingEvidence, type Ending } from '../../lib/incident/outcomes';
  import Dialog from '../../parts/Dialog.svelte';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import { alongWords } from '../../words/outcomes';
  import { codedWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import { sendOutcome, withUnsent } from './closing.svelte';
  import WorkForm from './WorkForm.svelte';

  // How a small matter came out: one button for each outcome that this person can reach. It records the outcome's step too.
  // One that needs more leads to its first step, and is reported once it has all that it needs.
  const { desk, incident: i, close }: { desk: Desk; incident: Shown; close: () => void } = $props();

  // svelte-ignore state_referenced_locally
  const draft = new Draft(`work.${i.id}.outcome`, { words: '' });
  let photo = $state<Blob>();
  let form = $state<HTMLFormElement>();
  let field = $state<HTMLTextAreaElement>();
  /** An outcome was touched without the words that it needs. */
  let wordsAsked = $state(false);
  /** The step that is being recorded, and the outcome that waits for it. */
  let stepping = $state('');
  let waiting = $state('');

  const category = $derived(desk.county.category(i.category));
  /** A category without outcomes takes any. */
  const codes = $derived<Coded[]>(category?.codes?.length ? category.codes : [{ id: say('village.done'), name: { zh: say('village.done'), en: say('village.done') } }]);
  const known = $derived(withUnsent(desk, i));
  const outcomes = $derived(codes.flatMap((code) => endingsOf(code.id, known, category, desk.session.person?.roles).map((way) => ({ code, way }))));

  const required = (way: Ending): Evidence['kind'][] => (way.first ? [] : [...lackingEvidence(known), ...(way.filled?.evidence ?? [])]);
  const needsWords = (way: Ending): boolean => required(way).some((k) => k !== 'photo');
  const lacksPhoto = (way: Ending): boolean => required(way).includes('photo') && !photo;
  const written = $derived(outcomes.some((o) => needsWords(o.way)));

  function hint(way: Ending): string {
    if (way.result) return codedWords(way.filled?.results, way.result);
    return alongWords({ ...way, along: way.along.filter((s) => s.step !== way.filled?.id) }, category) || (written && !needsWords(way) ? say('work.words.needless') : '');
  }

  /** The words as each of these kinds of evidence, and the photo. */
  function evidenceOf(kinds: Evidence['kind'][], words: string, withPhoto: boolean): { evidence?: Evidence[] } {
    const evidence: Evidence[] = kinds.filter((k) => k !== 'photo').map((kind) => ({ kind, words }));
    if (photo && withPhoto) evidence.push({ kind: 'photo', sha256: photoPlaceholder });
    return evidence.length ? { evidence } : {};
  }

  function choose({ code, way }: (typeof outcomes)[number]): void {
    [stepping, waiting] = way.first ? [way.first.id, code.id] : ['', ''];
    if (way.first) return;
    const words = (draft.value.words = draft.value.words.trim());
    wordsAsked = needsWords(way) && !words;
    if (wordsAsked) field?.focus();
    if (wordsAsked || !form?.reportValidity()) return;
    const { filled } = way;
    const name = code.name[chosen.language];
    const input = { ...(words ? { words } : {}), ...evidenceOf(filled?.evidence?.filter((k) => k !== 'words') ?? [], words, true) };
    const steps = way.along.map((s) => (s.step === filled?.id ? { ...s, ...input } : s));
    const outcome = { words: filled ? name : words || name, done: code.id, ...evidenceOf(lackingEvidence(known), words, !filled) };
    draft.sent(sendOutcome(desk, i.id, [...steps, { kind: 'feedback', ...outcome }], photo));
    close();
  }

  $effect(() => {
    const reached = outcomes.find((o) => o.code.id === waiting && !o.way.first && !o.way.filled);
    if (reached && form && !lacksPhoto(reached.way)) untrack(() => choose(reached));
  });
</script>

<Dialog title={say(stepping ? 'patrol.did' : 'work.end')} {close}>
  {#if stepping}<WorkForm {desk} incident={i} stepping wanted={stepping} done={() => (stepping = '')} />
  {:else}
    <form bind:this={form} onsubmit={(e) => e.preventDefault()}>
      <label>
        {say(written ? 'work.words.required' : 'work.words.optional')}
        <textarea rows="2" bind:this={field} bind:value={draft.value.words} aria-required={written}></textarea><LengthLimit text={draft.value.words} most={1000} />
      </label>
      {#if wordsAsked && !draft.value.words}<p class="notice" role="alert">{say('work.words.first')}</p>{/if}
      {#if outcomes.some((o) => lacksPhoto(o.way))}<p class="quiet">{say('work.photo')}</p>{/if}
      <PhotoInput bind:photo />
      <fieldset>
        <legend>{say(outcomes.length ? 'work.outcome' : 'work.outcome.none')}</legend>
        {#each outcomes as o (`${o.code.id}/${o.way.result ?? ''}`)}
          <button type="button" disabled={lacksPhoto(o.way)} onclick={() => choose(o)}>
            {o.code.name[chosen.language]}
            {#if hint(o.way) !== o.code.name[chosen.language]}<small>{hint(o.way)}</small>{/if}
          </button>
        {/each}
      </fieldset>
    </form>
  {/if}
</Dialog>

<style>
  fieldset {
    display: grid;
    gap: 8px;
  }
  legend {
    margin-bottom: 6px;
    font-weight: 700;
  }
  button {
    min-height: 60px;
    font-size: 20px;
  }
  small {
    display: block;
    font-size: 17px;
    font-weight: 400;
  }
</style>
