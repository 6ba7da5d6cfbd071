<script lang="ts">
  import { clock } from '../lib/time/clock.svelte';
  import { awake, type Risk } from '../lib/browser/awake.svelte';
  import type { Sound } from '../lib/sound/sound.svelte';
  import { ageWords } from '../words/phrases';
  import { say } from '../words/words.svelte';
  import Bar from './Bar.svelte';

  // The one bar for whatever can keep an alarm from being heard, the worst first: red while no alarm would sound.
  // With belled, a push app rings while the page sleeps.
  const { sound, mutable = true, belled = false }: { sound: Sound; mutable?: boolean; belled?: boolean } = $props();
  let asking = $state(false);
  let advising = $state(false);
  /** The risks that the person has dealt with in the device's settings, which a page cannot read. */
  let settled = $state<Risk[]>([]);

  const risks = $derived(awake.risks.filter((r) => !settled.includes(r) && (!belled || r === 'switch')));
  const left = $derived((clock.now, Math.max(0, Math.round((sound.mutedUntil - Date.now()) / 1000))));

  async function unlock(): Promise<void> {
    await sound.unlock();
    sound.play('other');
    asking = true;
  }

  function settle(): void {
    [settled, advising] = [[...settled, ...risks], false];
  }
</script>

{#if sound.unheard}
  <Bar kind="silent" role="alert" rank="silent">
    <span><strong>{say('sound.locked')}</strong> <span class="why">{say('sound.start.why')}</span></span>
    <button type="button" onclick={unlock}>{say('sound.start')}</button>
  </Bar>
{:else if asking}
  <Bar>
    <span class="question">{say('sound.heard')} <span class="quiet">{say('sound.heard.help')} {say(belled ? 'bell.locked' : 'sound.heard.locked')}</span></span>
    <button type="button" onclick={() => (asking = false)}>{say('sound.heard.yes')}</button>
    <button type="button" onclick={() => sound.play('other')}>{say('sound.heard.no')}</button>
  </Bar>
{:else if mutable && left > 0}
  <Bar kind="silent" rank="silent">
    <span><strong class="figures">{say('sound.muted', { age: ageWords(left) })}</strong> <span class="why">{sound.muteReason}</span></span>
    <button type="button" onclick={() => sound.unmute()}>{say('sound.unmute')}</button>
  </Bar>
{:else if risks[0]}
  <Bar rank={advising ? 'order' : 'note'}>
    <span class="risk">{say(`awake.${risks[0]}`)}</span>
    <button type="button" class="plain" aria-expanded={advising} onclick={() => (advising = !advising)}>{say('awake.advice')}</button>
    {#if advising}
      <ul>
        {#each risks as risk (risk)}<li>{say(`awake.${risk}.do`)}</li>{/each}
      </ul>
      <button type="button" onclick={settle}>{say('awake.settled')}</button>
    {/if}
  </Bar>
{/if}

<style>
  .risk {
    color: var(--stale);
    font-weight: 600;
  }
  ul {
    display: grid;
    flex-basis: 100%;
    gap: 4px;
  }
  @media (max-width: 600px) {
    .why {
      display: none;
    }
    span.question {
      min-width: 100%;
    }
  }
</style>
