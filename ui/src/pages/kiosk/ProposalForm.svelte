<script lang="ts">
  import type { Snippet } from 'svelte';
  import { villageReads } from '../../lib/county/categories';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { ease } from './ease.svelte';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';
  import FirstAnswers from '../../parts/FirstAnswers.svelte';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import { newAnswers } from '../../parts/questions';
  import { say } from '../../words/words.svelte';
  import type { VillagePage } from '../../bulletin/bulletin.svelte';

  // A resident's proposal, at a kiosk or on a phone. Before he sends it he is told who reads it and what may become public.
  const { desk, visit, page, village }: { desk: Desk; visit: Visit; page: VillagePage; village: Snippet | undefined } = $props();

  const draft = new Draft('report.proposal', { note: '', answers: {} as Record<string, string> });
  const category = $derived(desk.county.category('proposal'));

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const note = draft.value.note.trim();
    draft.sent(visit.raise({ category: 'proposal', ...(note ? { note } : {}), answers: newAnswers(draft.value.answers) }));
  }
</script>

<Sheet title={say('plain.proposal')} close={visit.home}>
  <form onsubmit={submit}>
    <label>
      {say('proposal.yours')}
      {#if ease.large}<small class="quiet">{say('proposal.speak')}</small>{/if}
      <textarea bind:value={draft.value.note} rows={ease.large ? 2 : 3} required={!ease.large}></textarea><LengthLimit text={draft.value.note} most={1000} />
    </label>
    {@render village?.()}
    <FirstAnswers {category} answers={draft.value.answers} client={desk.client} station={visit.station} />
    <p>
      {#if page.answerDays}<strong>{say('proposal.within', { n: page.answerDays })}</strong>{/if}
      {say('proposal.public')}
      <small class="quiet">{say(villageReads(category, draft.value.answers) ? 'proposal.readers' : 'seen.police')}</small>
    </p>
    <button type="submit" class="act">{say('proposal.send')}</button>
  </form>
</Sheet>

<style>
  p small {
    display: block;
  }
</style>
