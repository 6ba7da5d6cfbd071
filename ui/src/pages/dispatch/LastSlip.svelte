<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { pointOf } from '../../lib/geo/geo';
  import { unsentSlip } from '../../lib/desk/undo';
  import type { Slip as Offered } from '../../lib/incident/undo';
  import Slip from '../../parts/Slip.svelte';
  import { Forecaster } from './forecaster.svelte';

  // What was done last and can be taken back. Where that sounds an alarm again: how many people its ring reaches now.
  const { desk, incident: i, slip }: { desk: Desk; incident: Shown; slip: Offered | undefined } = $props();

  const point = $derived(pointOf(i.place));
  const wide = $derived(i.waves?.some((w) => w.wide) ?? false);
  const forecast = new Forecaster(() => desk, () => (slip?.ring && point ? `category=${i.category}&lon=${point.lon}&lat=${point.lat}&wide=${wide}` : ''));
  const reaches = $derived(forecast.said?.rings.find((r) => r.ring === slip?.ring)?.reachable);
</script>

{#if slip ?? i.undoing ?? unsentSlip(desk, i.id)}
  <div><Slip {desk} incident={i} inRing={reaches} /></div>
{/if}

<style>
  div {
    flex: none;
    margin: 4px 0;
    padding: 4px 4px 4px 12px;
    border-radius: 16px;
    background: var(--panel);
  }
</style>
