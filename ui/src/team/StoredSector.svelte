<script lang="ts">
  import type { Desk } from '../lib/desk.svelte';
  import { sentTo } from '../lib/ownactions';
  import CountyMap from '../map/CountyMap.svelte';
  import DoDont from '../pages/patrol/DoDont.svelte';
  import Dialog from '../parts/Dialog.svelte';
  import SentMark from '../parts/SentMark.svelte';
  import { say } from '../words/words.svelte';
  import type { Stored } from './own';
  import { Searcher } from './searcher.svelte';
  import SectorStep from './SectorStep.svelte';
  import { reachFrom, shapeOf } from './shapes';
  import { TeamMap } from './teammap.svelte';

  // A searcher's sector on a page that was opened without a link, and therefore has no incident.
  const { desk, stored }: { desk: Desk; stored: Stored } = $props();

  const searcher = new Searcher(() => desk, () => stored.incident);
  const map = new TeamMap(() => desk, () => undefined, searcher);

  let seeing = $state(false);
  const clue = $derived(sentTo(desk, stored.incident, ['clue']).filter((item) => item.body.seen).pop());

  /** Without a position, the sighting is somewhere in the sector. */
  function seen(): void {
    const { centre } = shapeOf(stored.sector.outline);
    const place = desk.here() ?? { ...centre, radius: Math.round(reachFrom([stored.sector], centre)) };
    void desk.do(stored.incident, { kind: 'clue', seen: true, place, seen_at: new Date().toISOString() });
    seeing = false;
  }
</script>

<div class="map"><CountyMap county={desk.county} incidents={[]} me={desk.own.at} overlay={map.overlay} near select={() => undefined} /></div>
<main aria-label={say('team.map.own')}>
  <DoDont card={stored.card} />
  <SectorStep {desk} {searcher}>
    <button type="button" class="plain" onclick={() => (seeing = true)}>{say('phone.clue.seen')}</button>
  </SectorStep>
  {#if clue}<p><strong>{say('phone.clue.seen')}</strong> <SentMark item={clue} /> {say('team.seen.call')}</p>{/if}
</main>
{#if seeing}
  <Dialog title={say('phone.clue.seen')} close={() => (seeing = false)}>
    <button type="button" class="act send" onclick={seen}>{say('phone.clue.send')}</button>
  </Dialog>
{/if}

<style>
  .map {
    flex: 1 0 160px;
  }
  .send {
    width: 100%;
    min-height: 72px;
  }
  main {
    display: grid;
    gap: 8px;
    padding: 12px 18px;
  }
</style>
