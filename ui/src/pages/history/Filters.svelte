<script lang="ts">
  import { officialWords } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';
  import type { Asked } from './query';
  import type { Category, Grids, StationInfo, VillageMonth } from './types';
  import { villageChoices } from './villages';

  let {
    asked = $bindable(), categories, stations, grids, villages, single, busy, ask,
  }: {
    asked: Asked; categories: Category[]; stations: StationInfo[]; grids: Grids['grids']; villages: VillageMonth[]; single: boolean; busy: boolean; ask: () => void;
  } = $props();

  const statuses = [
    'reported', 'registered', 'graded', 'returned', 'reopened', 'dispatched', 'handling', 'resolved', 'void', 'cancelled', 'merged', 'verified',
    'followed_up', 'judged', 'archived',
  ];
  const sorted = (list: (string | undefined)[]): string[] => [...new Set(list.filter((x): x is string => !!x))].sort();
  const townships = $derived(sorted([...grids.map((g) => g.township), ...stations.map((s) => s.township)]));
  const choices = $derived(sorted(villageChoices([...villages, ...grids.map((g) => ({ name: g.village ?? g.name, township: g.township }))], asked.township)));
</script>

<form
  onsubmit={(e) => {
    e.preventDefault();
    ask();
  }}
>
  {#if single}
    <label class="wide">{say('history.q')}<input type="search" maxlength="100" placeholder={say('history.q.hint')} bind:value={asked.q} /></label>
  {/if}
  <label>{say('history.from')}<input type="date" bind:value={asked.from} /></label>
  <label>{say('history.to')}<input type="date" bind:value={asked.to} /></label>
  <label>
    {say('history.category')}
    <select bind:value={asked.category}>
      <option value="">{say('history.all')}</option>
      {#each categories as c (c.id)}<option value={c.id}>{officialWords(c, c.id)}</option>{/each}
    </select>
  </label>
  <label>
    {say('history.grade')}
    <select bind:value={asked.grade}>
      <option value="">{say('history.all')}</option>
      {#each [1, 2, 3, 4] as const as g (g)}<option value={String(g)}>{say(`grade.${g}`)}</option>{/each}
    </select>
  </label>
  <label>
    {say('history.level')}
    <select bind:value={asked.level}>
      <option value="">{say('history.all')}</option>
      {#each ['village', 'township', 'county'] as l (l)}<option value={l}>{sayName('level', l)}</option>{/each}
    </select>
  </label>
  <label>
    {say('history.township')}
    <select bind:value={asked.township}>
      <option value="">{say('history.all')}</option>
      {#each townships as t (t)}<option value={t}>{t}</option>{/each}
    </select>
  </label>
  <label>
    {say('history.village')}
    <select bind:value={asked.village}>
      <option value="">{say('history.all')}</option>
      {#each choices as v (v)}<option value={v}>{v}</option>{/each}
    </select>
  </label>
  <label>
    {say('history.station')}
    <select bind:value={asked.station}>
      <option value="">{say('history.all')}</option>
      {#each stations as s (s.id)}<option value={s.id}>{s.name}</option>{/each}
    </select>
  </label>
  {#if single}
    <label>
      {say('history.status')}
      <select bind:value={asked.status}>
        <option value="">{say('history.all')}</option>
        {#each statuses as s (s)}<option value={s}>{sayName('status', s)}</option>{/each}
      </select>
    </label>
    <label>
      {say('app.drill')}
      <select bind:value={asked.drill}>
        {#each ['without', 'with', 'only'] as const as d (d)}<option value={d}>{say(`history.drill.${d}`)}</option>{/each}
      </select>
    </label>
  {/if}
  <button type="submit" class="act" disabled={busy}>{say('history.ask')}</button>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(150px, 1fr));
    gap: 10px;
    align-items: end;
  }
  .wide {
    grid-column: span 2;
  }
  @media print {
    form {
      display: none;
    }
  }
</style>
