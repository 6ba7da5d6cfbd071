<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { asksLastSeen, withoutLastSeen } from '../../lib/county/lastseen';
  import Questions from '../../parts/Questions.svelte';
  import { newAnswers } from '../../parts/questions';
  import { textsHere } from '../../words/texts';
  import { say } from '../../words/words.svelte';

  // Existing answers can be changed. Input is kept until a station has accepted it.
  const { desk, incident: i, close }: { desk: Desk; incident: Shown; close: () => void } = $props();

  // Mounted anew for each incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`asked.${i.id}`, { answers: {} as Record<string, string> });
  const form = draft.value;
  const told = $derived(textsHere(i.told ?? {}));
  const answers = $derived({ ...told, ...form.answers });
  const changed = $derived(newAnswers(answers, told));

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    draft.sent(desk.do(i.id, { kind: 'asked', answers: changed }));
    close();
  }
</script>

<form onsubmit={submit}>
  <Questions category={withoutLastSeen(desk.county.category(i.category), asksLastSeen(i), told)} {answers} change={(q, a) => (form.answers = { ...form.answers, [q]: a })} />
  <button type="submit" class="act" disabled={Object.keys(changed).length === 0}>{say('asks.save')}</button>
</form>
