<script lang="ts">
  import { makeOf, makes } from '../lib/browser/agent';
  import { say } from '../words/words.svelte';

  // The settings without which ntfy sounds only once, is muted, or is stopped by the phone. A page can neither make nor read them.
  const { alarms }: { alarms: boolean } = $props();
  let make = $state(makeOf());
</script>

<label>
  {say('bell.make')}
  <select bind:value={make}>
    {#each makes as m (m)}<option value={m}>{say(`bell.make.${m}`)}</option>{/each}
  </select>
</label>
<ol>
  {#if alarms}<li><strong>{say('bell.app')}</strong>{say('bell.app.insist')} {say('bell.app.volume')}</li>{/if}
  <li><strong>{say('bell.notify')}</strong>{say(make === 'xiaomi' ? 'bell.notify.xiaomi' : 'bell.notify.other')}</li>
  <li><strong>{say('bell.start')}</strong>{say(`bell.start.${make}`)}</li>
  <li><strong>{say('bell.battery')}</strong>{say(`bell.battery.${make}`)}</li>
  <li><strong>{say('bell.lock')}</strong>{say(`bell.lock.${make}`)}</li>
  <li><strong>{say('bell.lost')}</strong>{say('bell.lost.how')}</li>
  <li><strong>{say('bell.banner')}</strong>{say('bell.banner.how')}</li>
</ol>
<p class="quiet">{say('bell.make.why')}</p>

<style>
  ol {
    display: grid;
    gap: 10px;
    padding-left: 1.3em;
    list-style: decimal;
  }
  strong {
    display: block;
  }
</style>
