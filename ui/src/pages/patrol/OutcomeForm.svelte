<script lang="ts">
  import type { Coded, Evidence, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { photoPlaceholder } from '../../lib/outbox/outbox.svelte';
  import { lackingEvidence, wayTo } from '../../lib/incident/outcomes';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import { alongWords } from '../../words/outcomes';
  import { chosen, say } from '../../words/words.svelte';
  import { heldFor, sendUnlessUndone, withUnsent } from './closing.svelte';

  // How a small matter came out: one button for each outcome that this person can reach. One that needs a step first leads there.
  const { desk, incident: i, step, done }: { desk: Desk; incident: Shown; step: (id: string) => void; done: () => void } = $props();

  // svelte-ignore state_referenced_locally
  const draft = new Draft(`work.${i.id}.outcome`, { words: '' });
  let photo = $state<Blob>();
  let form = $state<HTMLFormElement>();

  const category = $derived(desk.county.category(i.category));
  /** A category without outcomes takes any. */
  const codes = $derived<Coded[]>(category?.codes?.length ? category.codes : [{ id: say('village.done'), name: { zh: say('village.done'), en: say('village.done') } }]);
  const outcomes = $derived(codes.map((code) => ({ code, way: wayTo(code.id, withUnsent(desk, i), category, desk.session.person?.roles) })).filter((o) => !o.way.barred));
  const written = $derived(lackingEvidence(i).filter((k) => k !== 'photo'));
  const lacksPhoto = $derived(lackingEvidence(i).includes('photo') && !photo);

  function choose({ code, way }: (typeof outcomes)[number]): void {
    if (way.first) return step(way.first.id);
    const words = (draft.value.words = draft.value.words.trim());
    if (!form?.reportValidity() || (written.length && !words)) return;
    const name = code.name[chosen.language];
    const evidence: Evidence[] = [...written.map((kind) => ({ kind, words })), ...(photo ? [{ kind: 'photo' as const, sha256: photoPlaceholder }] : [])];
    sendUnlessUndone(desk, i.id, name, [...way.along, { kind: 'feedback', words: words || name, done: code.id, ...(evidence.length ? { evidence } : {}) }], photo, (item) => {
      draft.sent(item);
      done();
    });
  }

  $effect(() => form?.scrollIntoView({ block: 'nearest' }));
</script>

{#if !heldFor(desk, i.id)}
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
    font-size: 14px;
    font-weight: 400;
  }
</style>
