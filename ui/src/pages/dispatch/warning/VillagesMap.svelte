<script lang="ts">
  import { untrack } from 'svelte';
  import type { County } from '../../../lib/county/county.svelte';
  import CountyMap from '../../../map/CountyMap.svelte';
  import { villageOverlay, type VillageMark } from '../../../map/villages';
  import { say } from '../../../words/words.svelte';

  const { county, marks, choose }: { county: County; marks: VillageMark[]; choose: (id: string) => void } = $props();

  // A new overlay moves the map, so a reading that brings the same villages must not make one.
  const which = $derived(marks.map((m) => m.id).sort().join());
  const overlay = $derived.by(() => {
    void which;
    return untrack(() => villageOverlay(() => marks, (id) => choose(id)));
  });
</script>

<CountyMap {county} incidents={[]} {overlay} label={say('roll.map')} select={() => undefined} />
