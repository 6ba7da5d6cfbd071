<script lang="ts">
  import { onMount } from 'svelte';
  import type { WarningView } from '../../lib/api/api';
  import { isInDoubt } from '../../lib/desk/warnings.svelte';
  import type { OwnAnswer } from '../../lib/duty/warningnotes';
  import DrillMark from '../../parts/DrillMark.svelte';
  import StepBar from '../../parts/StepBar.svelte';
  import { adviceWords, hasChanged, issuedWords, untilWords, warningTitle } from '../../words/warning';
  import { say } from '../../words/words.svelte';
  import Unheard from './Unheard.svelte';
  import type { Warned } from './warned.svelte';

  // A warning fills the screen of somebody who is called by name, until he answers. shared: others use this phone, too.
  const { warned, warning: w, shared, answer }: { warned: Warned; warning: WarningView; shared: boolean; answer: (answer: OwnAnswer) => void } = $props();

  /** For so many ms after the screen appears, taps are ignored: they were meant for what was there before. */
  const settles = 700;
  let settled = $state(false);
  let box: HTMLElement;

  const { sound, session } = $derived(warned.desk);
  const villages = $derived(w.mine?.villages?.map((v) => v.name) ?? []);
  const silent = $derived(w.mine?.silent ?? []);
  const whose = $derived([shared && session.person?.name, villages.join(say('village.and'))].filter(Boolean).join(' · '));

  onMount(() => {
    box.focus();
    const timer = setTimeout(() => (settled = true), settles);
    return () => clearTimeout(timer);
  });
</script>

<div bind:this={box} class="screen warned-{w.terms.level}" role="alertdialog" aria-modal="true" aria-labelledby="warning-title" aria-describedby="warning-advice" tabindex="-1" onpointerdown={() => sound.locked && void sound.unlock()}>
  <header>
    <h1 id="warning-title">{#if w.terms.drill}<DrillMark />{/if} {warningTitle(w.terms)}</h1>
    {#if hasChanged(w)}<p><strong>{say('warned.changed')}</strong></p>{/if}
    <p>{issuedWords(w)}</p>
  </header>
  <!-- It scrolls, so keys have to reach it. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="body" tabindex="0">
    {#if silent.length}<p class="notice"><strong>{say('warned.silent', { n: silent.length })}</strong><br />{silent.join(say('village.and'))}</p>{/if}
    <div class="card">
      <p class="quiet">{whose}</p>
      <p id="warning-advice" class={{ long: w.terms.advice.length > 60 }}>{adviceWords(w.terms)}</p>
    </div>
    {#if isInDoubt(w, warned.desk)}<p class="notice">{say('warned.doubt')}</p>{/if}
    <p class="quiet">{untilWords(w)}</p>
    {#if warned.trouble[w.id]}<p class="notice" role="alert">{warned.trouble[w.id]}</p>{/if}
  </div>
  <div class={['foot', { settled }]}>
    <StepBar>
      <Unheard {sound} />
      {#if !w.mine?.lacks_words}<p class="quiet">{say('warned.or_again')}</p>{/if}
      <button type="button" class="act big" onclick={() => answer('got_it')}>{say('warned.got_it')}</button>
      {#if villages.length}<button type="button" class="plain" onclick={() => answer('away')}>{say('warned.away')}</button>{/if}
    </StepBar>
  </div>
</div>

<style>
  .screen {
    position: fixed;
    top: 0;
    right: 0;
    bottom: 0;
    left: 0;
    z-index: 1500;
    display: flex;
    flex-direction: column;
    background: var(--ground);
    outline: none;
  }
  header {
    padding: 48px 24px 24px;
    background: var(--warned);
    color: var(--on-warned);
  }
  h1 {
    font-size: 34px;
    word-break: keep-all;
    line-height: 1.25;
  }
  .body {
    flex: 1 1 0;
    display: grid;
    align-content: start;
    gap: 10px;
    padding: var(--side);
    overflow-y: auto;
    outline-offset: -3px;
  }
  .card {
    padding: 18px;
  }
  .body > .quiet {
    padding: 0 18px;
  }
  #warning-advice {
    font-size: 28px;
    font-weight: 700;
    line-height: 1.3;
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
  #warning-advice.long {
    font-size: 24px;
  }
  .foot {
    padding: 6px var(--side) var(--side);
  }
  .foot:not(.settled) {
    pointer-events: none;
  }
  .foot .quiet {
    justify-content: center;
    text-align: center;
  }
  @media (max-height: 600px) {
    header,
    .card {
      padding: 8px 12px;
    }
    h1 {
      font-size: 24px;
    }
    #warning-advice,
    #warning-advice.long {
      font-size: 20px;
    }
    .body > .quiet {
      padding: 0 12px;
    }
    .foot .quiet {
      display: none;
    }
  }
</style>
