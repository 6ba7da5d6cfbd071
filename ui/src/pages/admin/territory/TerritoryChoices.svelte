<script lang="ts">
  import type { TerritoryPreview } from '../../../lib/api/api';
  import { say } from '../../../words/words.svelte';
  import type { TerritoryChange } from './territorychange.svelte';

  // Shows how a file of areas was read. Each other choice checks it again.
  const { change, preview }: { change: TerritoryChange; preview: TerritoryPreview } = $props();

  const used = $derived(preview.choices);
  /** The file is read for hydrants, ponds and defibrillators. An older station reads only areas, and does not say. */
  const nearby = $derived(Boolean(used.nearby) && used.nearby !== '-');
  let open = $state(false);
  $effect(() => {
    if (preview.mistakes.some((m) => m.kind === 'fields')) open = true;
  });
</script>

<fieldset disabled={change.busy}>
  {#if used.nearby}
    <label>
      {say('nearby.is')}
      <select value={used.nearby} onchange={(e) => change.choose({ nearby: e.currentTarget.value, mode: '' })}>
        {#if !nearby || preview.fields.length}<option value="-">{say('nearby.is.areas')}</option>{/if}
        <option value="any">{say('nearby.is.any')}</option>
        {#each ['hydrant', 'pond', 'aed'] as const as kind (kind)}<option value={kind}>{say('nearby.is.all', { kind: say(`nearby.${kind}`) })}</option>{/each}
      </select>
    </label>
  {/if}
  <label>
    {say(nearby ? 'nearby.mode' : 'areas.mode')}
    <select value={used.mode ?? 'add'} onchange={(e) => change.choose({ mode: e.currentTarget.value })}>
      {#each ['add', 'replace'] as const as mode (mode)}<option value={mode}>{say(nearby && mode === 'replace' ? 'nearby.mode.replace' : `areas.mode.${mode}`)}</option>{/each}
    </select>
  </label>
  <label>
    {say('basemap.datum.ask')}
    <select value={used.datum ?? 'wgs84'} onchange={(e) => change.choose({ datum: e.currentTarget.value })}>
      {#each ['wgs84', 'gcj02', 'bd09'] as const as datum (datum)}<option value={datum}>{say(`basemap.datum.${datum}`)}</option>{/each}
    </select>
  </label>
  <details bind:open hidden={nearby}>
    <summary>{say('areas.fields')}</summary>
    {#each ['name', 'code', 'level', 'parent'] as const as what (what)}
      <label>
        {say(`areas.field.${what}`)}
        <select value={used[what] ?? ''} onchange={(e) => change.choose({ [what]: e.currentTarget.value })}>
          <option value="">{say('areas.kind.any')}</option>
          {#if what !== 'name'}<option value="-">{say('areas.field.none')}</option>{/if}
          {#each preview.fields as f (f.name)}<option value={f.name}>{say('areas.field.sample', { name: f.name, samples: f.samples.join(say('losses.comma')) })}</option>{/each}
        </select>
      </label>
    {/each}
    <label>
      {say('areas.kind')}
      <select value={used.kind ?? ''} onchange={(e) => change.choose({ kind: e.currentTarget.value })}>
        <option value="">{say('areas.kind.any')}</option>
        {#each ['county', 'township', 'village', 'grid', 'street'] as const as kind (kind)}<option value={kind}>{say(`areas.kind.${kind}`)}</option>{/each}
      </select>
    </label>
  </details>
</fieldset>

<style>
  fieldset {
    min-width: 0;
    border-top: 1px solid var(--line);
  }
  label {
    margin-top: 12px;
  }
  summary {
    margin-top: 4px;
    padding: 11px 0;
  }
</style>
