<script lang="ts" module>
  import type { Action, Place, Shown } from '../../lib/api/api';
  import { fromInput } from '../../lib/time/times';

  /** The event for what the fields hold. */
  export const lastSeenOf = (at: string, place: Place): Action => ({
    kind: 'last_seen',
    at: fromInput(at).toISOString(),
    ...(Object.keys(place).length ? { place } : {}),
  });
</script>

<script lang="ts">
  import { clock } from '../../lib/time/clock.svelte';
  import type { County } from '../../lib/county/county.svelte';
  import { hoursOf, inputAt, seenUntil, timeLimits, whiles } from '../../lib/county/lastseen';
  import { say } from '../../words/words.svelte';
  import PlaceField from '../../map/PlaceField.svelte';

  // When and where the person was last seen. A place means nothing without a time, so it is asked second.
  let { county, incident, at = $bindable(), place = $bindable(), required = false }: {
    county: County;
    /** Absent for a new report. */
    incident?: Shown;
    /** The value of a datetime-local input; empty: not known. */
    at: string;
    place: Place;
    required?: boolean;
  } = $props();

  const limits = $derived(timeLimits(clock.now));
  /** Times to start from; the dispatcher corrects the hour in the field. */
  const starts = $derived([
    ...(['now', 'half', 'hours'] as const).map((ago) => [say(`lastseen.ago.${ago}`), clock.now - whiles[ago] * 60_000] as const),
    ...(['morning', 'yesterday'] as const).flatMap((day) => hoursOf(day, clock.now).slice(0, 4).slice(-1).map((time) => [say(`lastseen.${day}`), time] as const)),
  ]);
</script>

<!-- An optional time is outside its form's validation: a slip in it must not hold up an alarm. -->
<label>{say('lastseen.time')}<input type="datetime-local" bind:value={at} {required} form={required ? undefined : ''} min={limits.min} max={limits.max} /></label>
<div class="starts">
  {#each starts as [words, time] (words)}<button type="button" onclick={() => (at = inputAt(Math.min(time, seenUntil(incident, clock.now))))}>{words}</button>{/each}
</div>
{#if at || required}<PlaceField {county} bind:place label="lastseen.place" hint="lastseen.where.hint" unplaced="lastseen.unplaced" />{/if}

<style>
  .starts {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
  }
  button {
    flex: 1 1 auto;
    padding: 4px 6px;
  }
</style>
