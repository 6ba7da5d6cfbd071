<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import type { Bell } from '../lib/session/bell.svelte';
  import { clock } from '../lib/time/clock.svelte';
  import { hourOf } from '../lib/time/times';
  import { withoutPush } from '../lib/browser/agent';
  import { poll } from '../lib/time/poll';
  import Trouble from './Trouble.svelte';
  import { say } from '../words/words.svelte';
  import BellAddresses from './BellAddresses.svelte';
  import BellHeard from './BellHeard.svelte';
  import BellSettings from './BellSettings.svelte';

  // Sets up ringing on a locked phone, during enrolment or later. A phone that has an address starts at the test.
  // alarms: false for somebody who is only ever asked about small matters.
  const { bell, alarms, done }: { bell: Bell; alarms: boolean; done: () => void } = $props();

  const steps = ['install', 'link', 'settings', 'test'] as const;
  type Step = (typeof steps)[number];
  /** Phones stop background apps only after they have been locked for a while, in seconds. */
  const lockedFor = 30 * 60;
  /** How often the station is asked whether the app is connected, in ms: the person is waiting for that. */
  const askEvery = 3_000;

  const without = withoutPush();
  let step = $state<Step>(untrack(() => (bell.setUp ? 'test' : 'install')));
  let tested = $state('');
  /** Whether a test is on its way, so that the person can say what he heard. */
  let asks = $state(false);
  let heading = $state<HTMLElement>();
  const before = $derived(steps[steps.indexOf(step) - 1]);
  const listening = $derived(bell.listening);

  onMount(() => {
    void bell.check();
    return poll(() => (!without && (step === 'link' || step === 'test') ? bell.check() : undefined), askEvery, askEvery);
  });

  async function go(to: Step): Promise<void> {
    [step, tested, asks, bell.trouble] = [to, '', false, ''];
    await tick();
    heading?.focus();
  }

  /** An address that the app may be using is replaced only on request. */
  async function installed(): Promise<void> {
    if (bell.setUp || (await bell.makeAddress())) await go('link');
  }

  async function test(after: number): Promise<void> {
    [tested, asks] = ['', false];
    const heard = await bell.test(after);
    if (heard === undefined) return;
    asks = heard;
    if (!heard) tested = say('bell.test.unheard');
    else tested = after ? say('bell.test.planned', { time: hourOf(clock.now + after * 1000) }) : say('bell.test.sent');
  }
</script>

{#snippet connection()}
  <p class={['seen', { listening }]} role="status">{listening ? '✓' : '…'} {say(listening ? 'bell.listening' : 'bell.listening.not')}</p>
{/snippet}

<div class="setup">
  {#if without}
    {#if alarms}<p><strong>{say(`bell.no.${without}`)}</strong></p>{/if}
    <p>{say('bell.asked.no')}</p>
    {#if alarms && bell.view}<p class={{ notice: !bell.view.has_number }}>{say(bell.view.has_number ? 'bell.number' : 'bell.number.none')}</p>{/if}
    <button type="button" class="act" onclick={done}>{say('app.ok')}</button>
  {:else}
    <h2 tabindex="-1" bind:this={heading}><span class="quiet figures">{steps.indexOf(step) + 1}/{steps.length}</span> {say(`bell.step.${step}`)}</h2>
    {#if step === 'install'}
      <p>{say('bell.why')} {say('bell.asked')}</p>
      <p>{say('bell.install')} {say('bell.install.allow')}</p>
      <button type="button" class="act" disabled={bell.busy} onclick={installed}>{say('bell.install.done')}</button>
    {:else if step === 'link'}
      {#if bell.made}
        <BellAddresses made={bell.made} />
      {:else}
        <p>{say('bell.link.gone')}</p>
        <button type="button" disabled={bell.busy} onclick={() => void bell.makeAddress()}>{say('bell.link.anew')}</button>
      {/if}
      {@render connection()}
      <button type="button" class={{ act: listening }} onclick={() => go('settings')}>{say('enrol.next')}</button>
    {:else if step === 'settings'}
      <BellSettings {alarms} />
      <button type="button" class="act" onclick={() => go('test')}>{say('bell.settings.done')}</button>
    {:else}
      {@render connection()}
      <p><strong>{say(alarms ? 'bell.stop' : 'bell.asked.test')}</strong></p>
      <button type="button" class="act" disabled={bell.busy} onclick={() => test(0)}>{say('bell.test.now')}</button>
      <p>{say('bell.test.why')}</p>
      <button type="button" disabled={bell.busy} onclick={() => test(lockedFor)}>{say('bell.test.later')}</button>
      {#if tested}<p class="notice" role="status">{tested}</p>{/if}
      {#if asks}<BellHeard {alarms} />{/if}
    {/if}
    <Trouble said={bell.trouble} />
    <div class="foot">
      {#if before}<button type="button" class="plain" onclick={() => go(before)}>{say('bell.back')}</button>{/if}
      <button type="button" class={{ plain: step !== 'test' }} onclick={done}>{say(step === 'test' ? 'bell.done' : 'ready.later')}</button>
    </div>
  {/if}
</div>

<style>
  .setup {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
    font-size: 17px;
  }
  h2 {
    font-size: 1.1em;
  }
  h2:focus-visible {
    outline: none;
  }
  .setup > button {
    min-height: 56px;
  }
  .seen {
    color: var(--stale);
    font-weight: 700;
  }
  .listening {
    color: var(--fine);
  }
  .foot {
    display: flex;
    gap: 8px;
  }
  .foot button {
    flex: 1;
  }
</style>
