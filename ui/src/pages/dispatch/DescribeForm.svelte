<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { asksLastSeen, withoutLastSeen } from '../../lib/county/lastseen';
  import { photoPlaceholder } from '../../lib/outbox/outbox.svelte';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import Questions from '../../parts/Questions.svelte';
  import { say } from '../../words/words.svelte';
  import { publicAsks } from './facts';

  // Edits the description that helpers see. It starts with the existing answers.
  const { desk, incident: i, close }: { desk: Desk; incident: Shown; close: () => void } = $props();

  const category = $derived(desk.county.category(i.category));
  const asks = $derived(publicAsks(category));
  // The form belongs to one incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`described.${i.id}`, { answers: {} as Record<string, string> });
  const form = draft.value;
  let photo = $state<Blob>();

  const before = $derived<Record<string, string>>({ ...i.told, ...i.description?.answers });
  const answers = $derived({ ...before, ...form.answers });
  const changed = $derived(Object.fromEntries(Object.entries(form.answers).filter(([q, a]) => a.trim() !== (before[q] ?? ''))));

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (Object.keys(changed).length || photo) {
      draft.sent(desk.do(i.id, { kind: 'described', ...(Object.keys(changed).length ? { answers: changed } : {}), ...(photo ? { photo: photoPlaceholder } : {}) }, photo));
    }
    close();
  }
</script>

<form onsubmit={submit}>
  <p class="quiet">{say('desk.describe.seen')}</p>
  <Questions category={withoutLastSeen(category && { ...category, asks }, asksLastSeen(i), before)} {answers} change={(q, a) => (form.answers = { ...form.answers, [q]: a })} />
  <PhotoInput bind:photo />
  <button type="submit" class="act">{say('desk.describe.save')}</button>
</form>
