<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { WarningView } from '../../lib/api/api';
  import { isInDoubt } from '../../lib/desk/warnings.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import StepBar from '../../parts/StepBar.svelte';
  import WarningLevel from '../../parts/WarningLevel.svelte';
  import { adviceWords, holdsWords, issuedWords, untilWords, warningKind } from '../../words/warning';
  import { say } from '../../words/words.svelte';
  import type { Warned } from './warned.svelte';
  import WarningDoors from './WarningDoors.svelte';
  import WarningNumbers from './WarningNumbers.svelte';

  // One warning on the full screen. Everybody reads the order; a responsible person who has said 收到 also has his villages' work.
  const { warned, warning: w, bar, close }: { warned: Warned; warning: WarningView; bar: Snippet; close: () => void } = $props();

  const open = $derived(w.state === 'open');
  const answer = $derived(warned.answerOf(w));
  const villages = $derived(w.mine?.villages ?? []);
  const silent = $derived(w.mine?.silent ?? []);
  const counts = $derived(open && answer === 'got_it' && Boolean(w.terms.move) && villages.length > 0);
  const township = $derived(open ? w.mine?.township?.phone : undefined);
  const cut = $derived(isInDoubt(w, warned.desk));

  $effect(() => {
    if (warned.isUnread(w)) untrack(() => warned.markRead(w));
  });
</script>

<main aria-labelledby="warning">
  <header>
    <button type="button" class="plain" aria-label={say('app.back')} onclick={close}><svg viewBox="0 0 24 24" aria-hidden="true"><path d="m15 5-7 7 7 7" /></svg></button>
    <h1 id="warning">{#if w.terms.drill}<DrillMark />{/if}<WarningLevel level={w.terms.level} /> {warningKind(w.terms)}</h1>
  </header>
  {@render bar()}
  <!-- It scrolls, so keys have to reach it. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="body" tabindex="0">
    {#if holdsWords(w, warned.list)}<p class="notice" role="alert"><strong>{holdsWords(w, warned.list)}</strong></p>{/if}
    {#if !open}<p class="card over" role="status">{untilWords(w)}</p>
    {:else if w.held}<p class="notice" role="status">{say('held.tag')}</p>
    {:else if warned.unsentAnswer(w) && warned.desk.feed.state !== 'up'}<p class="notice" role="status">{say('warned.answer.unsent')}</p>
    {:else if answer === 'away'}<p class="notice" role="status">{say('warned.away.said')}</p>{/if}
    {#if open}<p class={['advice', { alone: !counts }]}>{adviceWords(w.terms)}</p>{/if}
    {#if cut}<p class="notice">{say('warned.doubt')}</p>{/if}
    {#if open && silent.length}
      <section class="card silent">
        <h2>{say('warned.silent', { n: silent.length })}</h2>
        <p>{silent.join(say('village.and'))}</p>
      </section>
    {:else if open && w.mine && !villages.length}<p>{say('warned.silent.none')}</p>{/if}
    {#each counts ? villages : [] as village (village.id)}
      <WarningNumbers {warned} warning={w} {village} />
      <WarningDoors {warned} warning={w} {village} />
    {/each}
    <p class="quiet">{issuedWords(w)}{#if open}<br />{untilWords(w)}{/if}</p>
    {#if open && answer === 'got_it' && !warned.unsentAnswer(w) && !counts}<p class="quiet" role="status">{say('warned.got_it.said')}</p>{/if}
  </div>
  <StepBar>
    {#if warned.trouble[w.id]}<p class="notice" role="alert">{warned.trouble[w.id]}</p>{/if}
    {#if counts}<button type="button" class="act big" onclick={() => warned.report(w)}>{say(cut ? 'warned.report.later' : 'warned.report')}</button>
    {:else if open && w.mine && answer !== 'got_it'}<button type="button" class="act big" onclick={() => warned.answer(w, 'got_it')}>{say('warned.got_it')}</button>
    {:else}<button type="button" class="big" onclick={close}>{say('app.ok')}</button>{/if}
    {#if warned.asks(w) && villages.length}<button type="button" class="plain" onclick={() => warned.answer(w, 'away')}>{say('warned.away')}</button>{/if}
    {#if township}<a href="tel:{township.replace(/[^+\d]/g, '')}">{say('warned.township', { name: w.mine?.township?.name ?? '' })}</a>{/if}
  </StepBar>
</main>

<style>
  main {
    --around-bar: 0 0 6px;
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    padding: 0 var(--side) var(--side);
  }
  header,
  h1 {
    display: flex;
    align-items: center;
  }
  header {
    flex: none;
    min-height: 56px;
    margin-left: calc(4px - var(--side));
  }
  header button {
    display: grid;
    place-items: center;
    padding: 0;
    color: var(--ink);
  }
  svg {
    width: 22px;
    fill: none;
    stroke: currentColor;
    stroke-linecap: round;
    stroke-linejoin: round;
    stroke-width: 2;
  }
  h1 {
    flex-wrap: wrap;
    gap: 0 8px;
    font-size: 20px;
  }
  /* Its padding leaves room for the shadows of cards. */
  .body {
    display: grid;
    flex: 1 1 0;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    gap: 10px;
    margin: 0 calc(-1 * var(--side)) 8px;
    padding: 2px var(--side) 8px;
    overflow-y: auto;
    outline-offset: -3px;
  }
  .advice,
  .over,
  h2 {
    font-size: 21px;
    font-weight: 700;
    line-height: 1.3;
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
  .alone {
    font-size: 26px;
  }
  .over,
  .silent {
    padding: 14px;
  }
  h2 {
    color: var(--g1);
  }
  a {
    display: grid;
    grid-column: 1 / -1;
    place-items: center;
    min-height: 56px;
    border-radius: 16px;
    background: var(--chosen);
    font-size: 19px;
    font-weight: 700;
    text-decoration: none;
  }
  @media (max-height: 600px) {
    header,
    a {
      min-height: 44px;
    }
    .body {
      gap: 6px;
    }
    .advice {
      font-size: 18px;
    }
  }
</style>
