<script lang="ts">
  import type { Point } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { bearing, distance } from '../lib/geo/geo';
  import { nearMetres, placeOf } from '../lib/desk/where';
  import { bearingWords, distanceWords } from '../words/phrases';
  import { say } from '../words/words.svelte';
  import FixNote from './FixNote.svelte';

  // Where somebody last was: from the viewer on a phone that has a position, otherwise from the place of the task.
  const { desk, person, task }: { desk: Desk; person: string; task: Point | undefined } = $props();

  const fix = $derived(desk.county.positions.get(person));
  const me = $derived(desk.page === 'patrol' ? placeOf(desk) : undefined);
  const way = $derived.by(() => {
    const from = me ?? task;
    if (!fix || !from) return '';
    const metres = distance(from, fix.place);
    if (metres < nearMetres) return say(me ? 'phone.you.near' : 'support.task.near');
    return say(me ? 'phone.you.far' : 'support.task.far', { distance: distanceWords(metres), bearing: bearingWords(bearing(from, fix.place)) });
  });
</script>

<p>{#if fix}{say('support.last')} <strong>{way}</strong> <FixNote {fix} />{:else}{say('support.last.unknown')}{/if}</p>
