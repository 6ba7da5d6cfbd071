<script lang="ts">
  import { compass } from '../../lib/geo/geo';
  import { headingWords, travels, travelWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';

  // How and where to the person left, as a caller says it. Empty: not known.
  let { travel = $bindable(), heading = $bindable() }: { travel: string; heading: string } = $props();
</script>

<label>
  {say('way.ask.travel')}
  <select bind:value={travel}>
    <option value="">{say('way.unsure')}</option>
    {#each travels as t (t)}<option value={t}>{travelWords(t)}</option>{/each}
  </select>
</label>
<label>
  {say('way.ask.heading')}
  <select bind:value={heading}>
    <option value="">{say('way.unsure')}</option>
    {#each compass as h (h)}<option value={h}>{headingWords(h)}</option>{/each}
  </select>
</label>
