<script lang="ts">
  import { lastOf } from '../../lib/browser/last';
  import { eventsOf, ownRequests, waiting } from '../../lib/talk/endrequests';
  import { say } from '../../words/words.svelte';
  import type { Reported } from './reported.svelte';

  // What became of the reporter's word that the person is found or the report was a mistake, and the way to take it back.
  const { r }: { r: Reported } = $props();

  const i = $derived(r.incident);
  const requests = $derived(ownRequests(i));
  const goesOn = $derived(!r.closed && (i?.mine?.merged_into ? !i.goes_on?.outcome : !i?.alarm.ended_at));
  /** A mistake in one alert of a press leaves the receipt to the other, which must then offer to take it back. */
  const undoable = $derived([i, r.other].flatMap((o) => (o?.may?.includes('end_withdrawn') && waiting(ownRequests(o)).length ? [o] : [])));

  function undo(): void {
    for (const o of undoable) void r.desk.do(o.id, { kind: 'end_withdrawn', requests: eventsOf(waiting(ownRequests(o))) });
  }
</script>

{#if !r.ending}
  {#if r.askedToEnd && goesOn}
    <p class="fine" role="status">{say(waiting(requests).some((q) => q.found) ? 'kiosk.found.done' : 'kiosk.false.done')}</p>
  {:else if requests.length && goesOn}
    <p class="notice" role="status">{say(lastOf(requests)?.found ? 'ending.declined.found' : 'ending.declined')}</p>
  {/if}
  {#if undoable.length && !r.closed}<button type="button" onclick={undo}>{say('ending.undo')}</button>{/if}
{/if}
