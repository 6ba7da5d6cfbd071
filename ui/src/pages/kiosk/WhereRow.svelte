<script lang="ts">
  import type { Category } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { say } from '../../words/words.svelte';
  import { placeAnswers } from './whereabouts';

  // Asks where helpers should go. At a kiosk, "right here" is an answer, too.
  const { desk, id, category, station, answers }: { desk: Desk; id: string; category: Category | undefined; station: string; answers: Record<string, string> } = $props();

  // The row belongs to one incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`kiosk.where.${id}`, { words: '' });
  const words = $derived(draft.value.words.trim());
  const here = $derived(!words && desk.page === 'kiosk');

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    draft.sent(desk.do(id, { kind: 'described', answers: placeAnswers(category, words || station, answers) }));
  }
</script>

<form onsubmit={submit}>
  <label for="where">{say(category?.id === 'emergency' ? 'kiosk.where.person' : 'kiosk.where.ask')} <small>{say('kiosk.seen')}</small></label>
  <input id="where" bind:value={draft.value.words} placeholder={say('kiosk.where.example')} maxlength="180" autocomplete="off" />
  <button type="submit" class:act={!here} disabled={!words && !here}>{say(here ? 'kiosk.where.here' : 'kiosk.add.send')}</button>
</form>

<style>
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 12px;
    padding: 6px 6px 6px 22px;
    border-radius: 16px;
    box-shadow: inset 0 0 0 3px var(--act);
  }
  label {
    display: block;
    color: var(--ink);
    font-size: 1.15em;
    font-weight: 700;
    line-height: 1.2;
  }
  small {
    display: block;
    font-size: 0.65em;
    font-weight: 400;
  }
  input {
    flex: 1 1 8em;
    width: 8em;
    min-height: 60px;
  }
  @media (max-width: 600px) {
    label {
      width: 100%;
    }
  }
</style>
