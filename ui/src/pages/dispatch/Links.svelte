<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { shortNumber } from '../../lib/incident/number';
  import { pressOf } from '../../lib/talk/redbutton';
  import { categoryWords } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';

  // The incident during which this one was found, and those found during this one. RedButtonLink shows the two alerts of a press.
  const { desk, incident: i, show }: { desk: Desk; incident: Shown; show: (id: string) => void } = $props();
  const ledTo = $derived(
    [...desk.county.incidents.values()]
      .filter((o) => o.of === i.id && !pressOf(o))
      .map((o) => ({ incident: o.id, category: o.category, status: o.status }))
      .concat((i.led_to ?? []).filter((o) => !desk.county.incidents.has(o.incident))),
  );
</script>

{#if i.of && !pressOf(i)}
  {const of = $derived(i.of)}
  <p><button type="button" class="plain" onclick={() => show(of)}>{say('found.of', { n: shortNumber(of) })}</button></p>
{/if}
{#each ledTo as o (o.incident)}
  <p>
    <button type="button" class="plain" onclick={() => show(o.incident)}>
      {say('found.led')}: {categoryWords(desk.county.category(o.category), o.category)} #{shortNumber(o.incident)} · {sayName('status', o.status)}
    </button>
  </p>
{/each}
