<script lang="ts">
  import { readReasons, type ReadReason } from '../lib/incident/reads';
  import { say } from '../words/words.svelte';

  // Asks why somebody opens a sealed incident: one touch, before anything of it is shown.
  const { answer }: { answer: (why: ReadReason) => void } = $props();
</script>

<section aria-label={say('reads.sealed')}>
  <h2>{say('reads.sealed')}</h2>
  <p class="quiet">{say('reads.sealed.means')}</p>
  {#each readReasons as why (why)}
    <button type="button" onclick={() => answer(why)}>{say(`reads.why.${why}`)}</button>
  {/each}
</section>

<style>
  section {
    display: grid;
    gap: 10px;
    max-width: 420px;
    padding: 12px 0;
  }
  h2 {
    font-size: 20px;
  }
  button {
    min-height: 48px;
    text-align: left;
  }
</style>
