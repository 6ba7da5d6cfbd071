<script lang="ts">
  import { untrack } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import { coverageOf, readEvery, reviewCoverage, walksOf } from '../lib/desk/covered.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { areaOf, noGround, united } from '../lib/geo/ground';
  import { showGround } from './covered';
  import { chosen, say } from '../words/words.svelte';

  // Puts covered ground on the map, and explains its colour. It is mounted anew for each incident.
  const { desk, incident: i, legend = true }: { desk: Desk; incident: Shown; legend?: boolean } = $props();

  /** Square metres of the unit in each language's words: a mu and a hectare. */
  const unit = { zh: 10_000 / 15, en: 10_000 };

  const id = untrack(() => i.id);
  const walks = $derived(desk.page === 'patrol' ? untrack(() => walksOf(desk)) : undefined);
  const seesAll = $derived(Boolean(i.chase && i.alarm?.open && (i.team?.whole ?? i.timeline)));
  const coverage = $derived(seesAll ? coverageOf(desk, id) : undefined);
  const ground = $derived(united(coverage?.ground ?? noGround, walks?.ground(id) ?? noGround));
  const area = $derived(Number((areaOf(ground) / unit[chosen.language]).toPrecision(2)));

  $effect(() => coverage?.follow(walks ? readEvery.phone : readEvery.desk));
  $effect(() => showGround(id, ground));
  $effect(() => {
    if (!seesAll) untrack(() => reviewCoverage(desk));
  });
</script>

{#if legend && seesAll && ground.size}
  <p class="line"><span class="key" aria-hidden="true"></span>{say(coverage?.full ? 'covered.all.full' : 'covered.all', { area })}</p>
{/if}

<style>
  .line {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .key {
    flex: none;
    width: 16px;
    height: 16px;
    background: var(--fine);
    opacity: 0.5;
  }
</style>
