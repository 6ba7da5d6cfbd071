<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import { coverageOf, readEvery, reviewCoverage, walksOf } from '../lib/desk/covered.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { areaOf, noGround, united } from '../lib/geo/ground';
  import { marksGround } from '../lib/geo/stride';
  import { searches } from '../lib/duty/walks.svelte';
  import { showGround } from './covered';
  import { chosen, say } from '../words/words.svelte';

  // Asks a searcher whether to mark the ground walked, puts covered ground on the map, and explains its colour.
  // It is mounted anew for each incident.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  /** The data format from which on stations keep covered ground. */
  const formatCovered = 14;
  /** Square metres of the unit in each language's words: a mu and a hectare. */
  const unit = { zh: 10_000 / 15, en: 10_000 };

  const id = untrack(() => i.id);
  const walks = $derived(desk.page === 'patrol' ? untrack(() => walksOf(desk)) : undefined);
  const agreed = $derived(walks?.agreed(id));
  const searching = $derived(searches(i, desk.session.person?.id ?? '') && (agreed === true || desk.county.knows(formatCovered)));
  const seesAll = $derived(Boolean(i.chase && i.alarm?.open && (i.team?.whole ?? i.timeline)));
  const coverage = $derived(seesAll ? coverageOf(desk, id) : undefined);
  const ground = $derived(united(coverage?.ground ?? noGround, walks?.ground(id) ?? noGround));
  const area = $derived(Number((areaOf(ground) / unit[chosen.language]).toPrecision(2)));
  /** Somebody who said no has asked for the question again. */
  let again = $state(false);
  let box = $state<HTMLElement>();

  $effect(() => coverage?.follow(walks ? readEvery.phone : readEvery.desk));
  $effect(() => showGround(id, ground));
  $effect(() => {
    if (!seesAll) untrack(() => reviewCoverage(desk));
  });

  /** The button that was pressed disappears; the keyboard stays in this part. */
  function keepFocus(): void {
    void tick().then(() => box?.focus({ preventScroll: true }));
  }

  function answer(yes: boolean): void {
    again = false;
    walks?.answer(id, yes);
    if (yes) desk.own.follow();
    keepFocus();
  }

  function askAgain(): void {
    again = true;
    keepFocus();
  }
</script>

{#if seesAll && ground.size}
  <p class="line"><span class="key" aria-hidden="true"></span>{say(coverage?.full ? 'covered.all.full' : 'covered.all', { area })}</p>
{/if}
{#if walks && searching}
  <section bind:this={box} tabindex="-1" aria-label={say('covered.label')}>
    {#if agreed}
      <div class="line">
        {#if !seesAll}<span class="key" aria-hidden="true"></span>{/if}
        <p>{say(desk.own.at && marksGround(desk.own.fix) ? 'covered.on' : 'covered.vague')}</p>
        <button type="button" onclick={() => answer(false)}>{say('covered.stop')}</button>
      </div>
    {:else if agreed === undefined || again}
      <div class="card question">
        <p><strong>{say('covered.ask')}</strong></p>
        <p class="means">{say('covered.means')}</p>
        <button type="button" onclick={() => answer(true)}>{say('covered.yes')}</button>
        <button type="button" onclick={() => answer(false)}>{say('covered.no')}</button>
      </div>
    {:else}
      <button type="button" class="again" onclick={askAgain}>{say('covered.again')}</button>
    {/if}
  </section>
{/if}

<style>
  section:focus {
    outline: none;
  }
  .line {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .line p {
    flex: 1;
    font-size: 15px;
  }
  .line button {
    flex: none;
  }
  .key {
    flex: none;
    width: 16px;
    height: 16px;
    background: var(--fine);
    opacity: 0.5;
  }
  .question {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
    padding: 14px;
  }
  .question p {
    grid-column: 1 / -1;
  }
  .means {
    font-size: 15px;
  }
  .again {
    width: 100%;
  }
</style>
