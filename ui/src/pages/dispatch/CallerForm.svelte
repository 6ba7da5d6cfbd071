<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';

  // How the reporter can be called back.
  const { desk, incident: i, close }: { desk: Desk; incident: Shown; close: () => void } = $props();

  // The form belongs to one incident and starts with its current values.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`caller_given.${i.id}`, { name: i.caller?.name ?? '', number: i.caller?.number ?? '' });
  const form = draft.value;

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    draft.sent(desk.do(i.id, { kind: 'caller_given', name: form.name.trim(), number: form.number.trim() }));
    close();
  }
</script>

<form onsubmit={submit}>
  <label>{say('desk.caller.number')}<input type="tel" bind:value={form.number} maxlength="40" autocomplete="off" data-first /></label>
  <label>{say('desk.caller.name')}<input bind:value={form.name} maxlength="40" autocomplete="off" /></label>
  <button type="submit" class="act">{say('desk.describe.save')}</button>
</form>
