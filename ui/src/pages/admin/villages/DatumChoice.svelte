<script lang="ts">
  import { say } from '../../../words/words.svelte';

  // Asks where coordinates came from. It has no default: a wrong one moves a village by hundreds of metres.
  let { value = $bindable() }: { value: string } = $props();
</script>

<label>
  {say('villages.datum')}
  <select bind:value>
    <option value="">{say('villages.datum.open')}</option>
    {#each ['gcj02', 'bd09', 'wgs84'] as const as datum (datum)}<option value={datum}>{say(`villages.datum.${datum}`)}</option>{/each}
  </select>
</label>
