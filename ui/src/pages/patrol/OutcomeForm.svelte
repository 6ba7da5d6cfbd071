<script lang="ts">
  import { untrack } from 'svelte';
  import type { Coded, Evidence, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { photoPlaceholder } from '../../lib/outbox/outbox.svelte';
  import { lackingEvidence, wayTo } from '../../lib/incident/outcomes';
  import Dialog from '../../parts/Dialog.svelte';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import { alongWords } from '../../words/outcomes';
  import { chosen, say } from '../../words/words.svelte';
  import { heldFor, sendUnlessUndone, withUnsent } from './closing.svelte';
  import WorkForm from './WorkForm.svelte';

  // How a small matter came out: one button for each outcome that this person can reach. One that needs a step first leads
  // there, and is reported once the step has given it all that it needs.
  const { desk, incident: i, close }: { desk: Desk; incident: Shown; close: () => void } = $props();

  // svelte-ignore state_referenced_locally
  const draft = new Draft(`work.${i.id}.outcome`, { words: '' });
  let photo = $state<Blob>();
  let form = $state<HTMLFormElement>();
  /** The step that is being recorded, and the outcome that waits for it. */
  let stepping = $state('');
  let waiting = $state('');

  const category = $derived(desk.county.category(i.category));
  /** A category without outcomes takes any. */
  const codes = $derived<Coded[]>(category?.codes?.length ? category.codes : [{ id: say('village.done'), name: { zh: say('village.done'), en: say('village.done') } }]);
  const outcomes = $derived(codes.map((code) => ({ code, way: wayTo(code.id, withUnsent(desk, i), category, desk.session.person?.roles) })).filter((o) => !o.way.barred));
  const written = $derived(lackingEvidence(i).filter((k) => k !== 'photo'));
  const lacksPhoto = $derived(lackingEvidence(i).includes('photo') && !photo);

  function choose({ code, way }: (typeof outcomes)[number]): void {
    [stepping, waiting] = way.first ? [way.first.id, code.id] : ['', ''];
    if (way.first) return;
    const words = (draft.value.words = draft.value.words.trim());
    if (!form?.reportValidity() || (written.length && !words)) return;
    const name = code.name[chosen.language];
    const evidence: Evidence[] = [...written.map((kind) => ({ kind, words })), ...(photo ? [{ kind: 'photo' as const, sha256: photoPlaceholder }] : [])];
    sendUnlessUndone(desk, i.id, name, [...way.along, { kind: 'feedback', words: words || name, done: code.id, ...(evidence.length ? { evidence } : {}) }], photo, (item) => {
      draft.sent(item);
      close();
    });
  }

  $effect(() => {
    const reached = outcomes.find((o) => o.code.id === waiting && !o.way.first);
    if (reached && form && !lacksPhoto) untrack(() => choose(reached));
  });
</script>

{#if !heldFor(desk, i.id)}
  <Dialog title={say(stepping ? 'patrol.did' : 'village.done')} {close}>
    {#if stepping}<WorkForm {desk} incident={i} stepping wanted={stepping} done={() => (stepping = '')} />
    {:else}
      <form bind:this={form} onsubmit={(e) => e.preventDefault()}>
        <label>
          {say(written.length ? 'patrol.word.words' : 'work.words.optional')}
          <textarea rows="2" bind:value={draft.value.words} required={written.length > 0}></textarea><LengthLimit text={draft.value.words} most={1000} />
        </label>
        {#if lacksPhoto}<p class="quiet">{say('work.photo')}</p>{/if}
        <PhotoInput bind:photo />
        <fieldset>
          <legend>{say(outcomes.length ? 'work.outcome' : 'work.outcome.none')}</legend>
          {#each outcomes as o (o.code.id)}
            <button type="button" disabled={lacksPhoto && !o.way.first} onclick={() => choose(o)}>
              {o.code.name[chosen.language]}
              <small>{alongWords(o.way, category)}</small>
            </button>
          {/each}
        </fieldset>
      </form>
    {/if}
  </Dialog>
{/if}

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
