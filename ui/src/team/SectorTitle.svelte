<script lang="ts">
  import type { Desk } from '../lib/desk/desk.svelte';
  import { bearing, distance } from '../lib/geo/geo';
  import { bearingWords, distanceWords } from '../words/phrases';
  import { say } from '../words/words.svelte';
  import type { Searcher } from './searcher.svelte';

  // Which sector a searcher has or is offered, and how far it is while he is not there.
  const { desk, searcher, brief = false }: { desk: Desk; searcher: Searcher; /** without the distance */ brief?: boolean } = $props();

  /** Somebody this near to a sector is at it, in metres. */
  const atEdge = 15;

  const { held, sector } = $derived(searcher);
  const far = $derived.by(() => {
    const [me, to] = [desk.own.exact, searcher.nearest];
    if (!me || !to) return '';
    const metres = distance(me, to);
    return metres < atEdge ? '' : say('phone.you.far', { distance: distanceWords(metres), bearing: bearingWords(bearing(me, to)) });
  });
  const remark = $derived(held?.searched ? say('team.done.other') : searcher.offer?.shared ? say('team.shared') : !held && searcher.given ? say('team.given.you') : '');
</script>

{#if sector}
  <span>
    <strong role="status">{say(held ? 'team.now.held' : 'team.now.offered', { name: sector.name })}</strong>
    <span class="quiet">{[brief ? '' : far, remark].filter(Boolean).join(' · ')}</span>
  </span>
{/if}

<style>
  strong {
    display: block;
    font-size: 20px;
  }
  @media (max-height: 600px) {
    strong {
      font-size: 18px;
    }
  }
</style>
