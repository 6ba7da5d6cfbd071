<script lang="ts">
  import type { Place, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { inputTime } from '../../lib/time/times';
  import WayRow from '../../parts/WayRow.svelte';
  import { asksLastSeen } from '../../lib/county/lastseen';
  import { textsHere } from '../../words/texts';
  import { say } from '../../words/words.svelte';
  import LastSeenFields, { lastSeenOf } from './LastSeenFields.svelte';

  // Enters or corrects when and where the person was last seen, and the way that was taken. It starts with what stands.
  const { desk, incident: i, close }: { desk: Desk; incident: Shown; close: () => void } = $props();

  // The form belongs to one incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`lastseen.desk.${i.id}`, { at: inputTime(i.last_seen?.at), place: textsHere<Place>(i.last_seen?.place ?? {}) });

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    draft.sent(desk.do(i.id, lastSeenOf(draft.value.at, $state.snapshot(draft.value.place))));
    close();
  }
</script>

<WayRow {desk} incident={i} />
{#if asksLastSeen(i)}
  <form onsubmit={submit}>
    <LastSeenFields county={desk.county} incident={i} bind:at={draft.value.at} bind:place={draft.value.place} required />
    <button type="submit" class="act">{say('lastseen.save')}</button>
  </form>
{/if}
