<script lang="ts">
  import type { WarningVillage } from '../../../lib/api/api';
  import type { County } from '../../../lib/county/county.svelte';
  import type { VillageMark } from '../../../map/villages';
  import { say } from '../../../words/words.svelte';
  import { byTownship, searchOf, type Fields } from './draft';
  import VillagesMap from './VillagesMap.svelte';

  // Chooses villages from a list or on the map. While the county is plain, those that are warned stay chosen.
  let { county, villages, warned, ticked, plain, fields = $bindable() }: { county: County; villages: WarningVillage[]; warned: string[]; ticked: Set<string>; plain: boolean; fields: Fields } = $props();

  /** Up to so many villages are listed without unfolding their townships. */
  const few = 40;

  let typed = $state('');
  let tapped = $state.raw<WarningVillage>();
  let onMap = $state(false);
  let unfolded = $state<Record<string, boolean>>({});

  const search = $derived(searchOf(villages));
  const found = $derived(search(typed));
  const marks = $derived(found.flatMap(({ id, name, place }): VillageMark[] => (place ? [{ id, name, place, look: ticked.has(id) ? 'chosen' : 'free' }] : [])));

  function set(ids: string[], on: boolean): void {
    const others = (list: string[]): string[] => list.filter((id) => !ids.includes(id));
    fields.villages = [...others(fields.villages), ...ids.filter((id) => on && !warned.includes(id))];
    fields.removed = [...others(fields.removed), ...ids.filter((id) => !on && !plain && warned.includes(id))];
  }

  function tap(id: string): void {
    tapped = found.find((v) => v.id === id);
    set([id], !ticked.has(id));
  }
</script>

{#snippet tick(name: string, of: WarningVillage[])}
  {const [ids, n] = $derived([of.map((v) => v.id), of.filter((v) => ticked.has(v.id)).length])}
  <label class="choice">
    <input type="checkbox" indeterminate={n > 0 && n < ids.length} disabled={plain && ids.every((id) => warned.includes(id))} bind:checked={() => n === ids.length, (on) => set(ids, on)} />
    {name}
  </label>
{/snippet}

<section aria-label={say('roll.form.villages')}>
  <div class="line">
    <input type="search" aria-label={say('roll.form.search')} placeholder={say('roll.form.search')} bind:value={typed} oninput={() => (unfolded = {})} onkeydown={(e) => e.key === 'Enter' && e.preventDefault()} />
    <button type="button" onclick={() => (onMap = !onMap)}>{say(onMap ? 'roll.form.list' : 'roll.form.map')}</button>
  </div>
  <div class="line">
    {#if found.length}{@render tick(say(typed.trim() ? 'roll.form.all_found' : 'roll.form.all', { n: found.length }), found)}{/if}
    <strong role="status">{say('roll.form.chosen', { n: ticked.size })}</strong>
  </div>
  {#if onMap}
    <div class="map"><VillagesMap {county} {marks} choose={tap} /></div>
    <small class="quiet">
      {tapped ? say(ticked.has(tapped.id) ? 'roll.form.map.on' : 'roll.form.map.off', { name: tapped.name }) : say('roll.form.map.how')}
      {found.length > marks.length ? say('roll.unplaced', { n: found.length - marks.length }) : ''}
    </small>
  {:else}
    <ul class="card">
      {#each byTownship(found) as t (t.name)}
        {const [name, isUnfolded] = $derived([t.name || say('roll.form.no_township'), unfolded[t.name] ?? found.length <= few])}
        <li>
          <div class="line">
            <strong>{@render tick(name, t.villages)}</strong>
            <button type="button" class="plain" aria-expanded={isUnfolded} onclick={() => (unfolded[t.name] = !isUnfolded)}>
              <span class="hidden">{name}</span>
              {say('roll.form.of', { n: t.villages.filter((v) => ticked.has(v.id)).length, of: t.villages.length })}
              <span aria-hidden="true">{isUnfolded ? '▴' : '▾'}</span>
            </button>
          </div>
          {#if isUnfolded}<div class="villages">{#each t.villages as v (v.id)}{@render tick(v.name, [v])}{/each}</div>{/if}
        </li>
      {:else}
        <li class="quiet choice">{say(villages.length ? 'roll.form.none_found' : 'roll.form.none')}</li>
      {/each}
    </ul>
  {/if}
  <label>{say('roll.form.first')}<input bind:value={fields.first} onkeydown={(e) => e.key === 'Enter' && e.preventDefault()} /></label>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    height: max(380px, min(640px, 100vh - 230px));
  }
  .line {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
  }
  .line button {
    flex: none;
  }
  section > .line + .line {
    min-height: 44px;
    padding: 0 12px;
  }
  ul,
  .map {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow: auto;
    border-radius: 14px;
  }
  .map {
    display: grid;
    font-size: 14px;
  }
  li {
    padding-left: 12px;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  .villages {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(9em, 1fr));
    padding-left: 20px;
    overflow-wrap: anywhere;
  }
  .choice {
    gap: 8px;
  }
</style>
