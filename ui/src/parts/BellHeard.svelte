<script lang="ts">
  import { makeOf } from '../lib/browser/agent';
  import { say } from '../words/words.svelte';

  // Asks whether each of the test's two messages was heard, and says what to set if not. The app plays the first one itself, so it
  // rings even where the phone mutes the app's notifications.
  const { alarms }: { alarms: boolean } = $props();
  const messages = $derived<('loud' | 'quiet')[]>(alarms ? ['loud', 'quiet'] : ['quiet']);
  const heard = $state<{ loud?: boolean; quiet?: boolean }>({});
</script>

{#each messages as m (m)}
  <fieldset>
    <legend>{say(`bell.heard.${m}`)}</legend>
    <label><input type="radio" name="heard-{m}" value={true} bind:group={heard[m]} /> {say('bell.heard.yes')}</label>
    <label><input type="radio" name="heard-{m}" value={false} bind:group={heard[m]} /> {say('bell.heard.no')}</label>
  </fieldset>
  {#if heard[m] === false}
    <p class="notice" role="alert" {@attach (p) => p.scrollIntoView({ block: 'nearest' })}>
      {#if alarms}{say(`bell.silent.${m}`)}{/if}
      {#if m === 'loud'}{say('bell.app.insist')} {say('bell.app.volume')}{:else}{say(makeOf() === 'xiaomi' ? 'bell.notify.xiaomi' : 'bell.notify.other')}{/if}
      {say(`bell.silent.${m}.then`)}
    </p>
  {/if}
{/each}
{#if heard.loud && heard.quiet}<p role="status"><strong>✓ {say('bell.heard.both')}</strong></p>{/if}

<style>
  fieldset {
    display: flex;
    gap: 24px;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0;
    font-weight: 700;
  }
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 48px;
  }
</style>
