<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { pointOf } from '../../lib/geo/geo';
  import { gridAt } from '../../lib/geo/gridat';
  import { say } from '../../words/words.svelte';
  import { readTree } from './tree.svelte';

  // Whose small matter a worker writes up: her own village's, wherever she stands, until she picks another.
  let { desk, picked = $bindable(), shown = $bindable() }: { desk: Desk; picked: string; /** no grid: none is known yet */ shown: { grid?: string; foreign?: boolean } } = $props();

  const county = readTree(() => desk);
  const { tree } = $derived(county);
  const { person } = $derived(desk.session);
  const villages = $derived(tree.areas.filter((a) => a.kind === 'village'));
  const known = $derived(tree.of === person?.id);
  const own = $derived((known && tree.own) || []);
  const here = $derived.by(() => {
    const point = pointOf(desk.here());
    const area = point && gridAt(point, desk.county.grids)?.id;
    return villages.find((v) => v.id === area || tree.areas.some((a) => a.id === area && a.parent === v.id))?.id ?? '';
  });
  const offered = $derived([...new Set([...own, here, picked])].flatMap((id) => villages.filter((v) => v.id === id)));
  const chosen = $derived(offered.find((v) => v.id === picked)?.id ?? (known ? (own.find((id) => id === here) ?? own[0] ?? here) : ''));

  $effect(() => void (shown = { grid: chosen, foreign: own.length > 0 && !own.includes(chosen) }));

  function pick(choice: HTMLSelectElement): void {
    [picked, choice.value] = [choice.value, ''];
  }
</script>

<div role="group" aria-labelledby="whose">
  <strong id="whose">{say('phone.report.whose')}</strong>
  {#if !known && !chosen}<span>{say('phone.report.own')}</span>{/if}
  {#each offered as { id, name } (id)}
    <button type="button" aria-pressed={id === chosen} onclick={() => (picked = id)}>{id === here && !own.includes(id) ? say('phone.report.stands', { name }) : name}</button>
  {/each}
  {#if villages.length > offered.length}
    <select aria-label={say('phone.report.other')} onchange={(e) => pick(e.currentTarget)}>
      <option value="">{say('phone.report.other')}</option>
      {#each new Set(villages.map((v) => v.parent)) as parent (parent)}
        <optgroup label={tree.areas.find((a) => a.id === parent)?.name}>
          {#each villages.filter((v) => v.parent === parent) as v (v.id)}<option value={v.id}>{v.name}</option>{/each}
        </optgroup>
      {/each}
    </select>
  {/if}
</div>

<style>
  div {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: 8px;
  }
  button {
    padding: 4px 10px;
  }
  select {
    width: 6.5em;
    margin: 0;
  }
  [aria-pressed='true'] {
    background: var(--act);
    color: var(--on-act);
  }
</style>
