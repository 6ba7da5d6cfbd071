<script lang="ts">
  import type { Point, Support } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { callerAt } from '../lib/desk/support';
  import { bearing, distance } from '../lib/geo/geo';
  import { clock } from '../lib/time/clock.svelte';
  import { agoWords, nearMetres, placeOf } from '../lib/desk/where';
  import { bearingWords, distanceWords } from '../words/phrases';
  import { say } from '../words/words.svelte';
  import FixNote from './FixNote.svelte';

  // Where a caller last was: from the viewer on a phone that has a position, otherwise from the place of the task.
  const { desk, call, task }: { desk: Desk; call: Support; task: Point | undefined } = $props();

  const fix = $derived(desk.county.positions.get(call.by));
  const at = $derived(callerAt(desk.county, call));
  const me = $derived(desk.page === 'patrol' ? placeOf(desk) : undefined);
  const way = $derived.by(() => {
    const from = me ?? task;
    if (!at || !from) return '';
    const metres = distance(from, at);
    if (metres < nearMetres) return say(me ? 'phone.you.near' : 'support.task.near');
    return say(me ? 'phone.you.far' : 'support.task.far', { distance: distanceWords(metres), bearing: bearingWords(bearing(from, at)) });
  });
</script>

<p>{#if at}{say('support.last')} <strong>{way}</strong> {#if fix?.place === at}<FixNote {fix} />{:else}<span class="quiet">{agoWords(call.at, clock.now)}</span>{/if}{:else}{say('support.last.unknown')}{/if}</p>
