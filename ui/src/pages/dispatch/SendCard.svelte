<script lang="ts">
  import type { Candidate, Candidates, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import PersonChip from '../../parts/PersonChip.svelte';
  import { say } from '../../words/words.svelte';
  import { askingWords, candidateWords, isProposed, isReady } from './candidates.svelte';
  import HowFar from './HowFar.svelte';
  import { unsupported } from './queue';
  import { lackWords, needWords, outOfReachWords, pressing } from './runcard';
  import { whyCameUp } from './settling';

  // How many responders are missing, the candidates, and a button that sends the best one.
  const {
    desk,
    incident: i,
    candidates,
    aside,
    send,
    choose,
  }: { desk: Desk; incident: Shown; candidates: Candidates | undefined; /** it is the village's turn: nobody is proposed */ aside: boolean; send: (p: Candidate[]) => void; choose: () => void } = $props();

  /** How many candidates are shown, and how many unavailable ones: those whom a call or text message might bring. */
  const maxShown = 2;
  /** After a click the button stays disabled for so many ms, so that a double click does not send the next person. */
  const settleFor = 2000;

  const caller = $derived(unsupported(i));
  const missing = $derived(Math.max(caller ? 1 : 0, (i.wanted ?? 0) - (i.coming ?? 0)));
  /** The worker who asked for a mediator still has the matter, so nobody is missing by the numbers. */
  const wantsMediator = $derived(!missing && whyCameUp(i) === 'no_mediator');
  const outOfReach = $derived(i.alarm.open ? (candidates?.out_of_reach ?? []) : []);
  const lacks = $derived(pressing(i.uptake ? (i.unfilled ?? []) : (candidates?.lacks ?? []), outOfReach));
  const people = $derived((candidates?.people ?? []).filter((p) => isProposed(p, i)));
  const ready = $derived(people.filter(isReady));
  const others = $derived(people.filter((p) => p.why && p.why !== 'not_allowed').slice(0, ready.length ? 1 : maxShown));

  let held = $state<string>();
  let sent = $state<Candidate>();
  /** While the pointer is over the button, its person does not change, as long as they can be sent. */
  const best = $derived(ready.find((p) => p.person === held) ?? ready[0]);
  const proposes = $derived(Boolean(best && (missing || lacks.length)));

  function press(): void {
    if (!best || sent) return;
    sent = best;
    held = undefined; // the button is replaced, so the pointer never leaves it
    send([sent]);
    setTimeout(() => (sent = undefined), settleFor);
  }
</script>

{#if aside}
  <p><button type="button" onclick={choose}>{say('dispatch.assign')}&nbsp;<kbd>D</kbd></button></p>
{:else}
  <section class="card" aria-label={say('dispatch.assign')}>
    <p class="head">
      {#if caller}<strong class="support">{say(i.support?.some((s) => s.by === caller && !s.missed && !s.fine) ? 'desk.send.support' : 'checkin.send', { who: desk.county.nameOf(caller) })}</strong>
      {:else if wantsMediator}<strong>{say('desk.send.mediator')}</strong>
      {:else if !missing && !i.team?.free && lacks.length}<strong>{lackWords(i, lacks, desk.county.skills)}</strong>
      {:else}<strong>{missing ? say('desk.send.missing', { n: missing }) : i.team?.free ? say('team.unstaffed', { n: i.team.free }) : say('desk.send.enough')}</strong>{/if}
      {#if (missing || i.team?.free) && lacks.length}<span class="quiet">{say('desk.send.needs', { who: needWords(lacks, desk.county.skills) })}</span>{/if}
    </p>
    {#if outOfReach.length && !caller}<p class="quiet">{outOfReachWords(outOfReach, desk.county.skills, desk.county.category(i.category))}</p>{/if}
    {#if missing || lacks.length}
      <ul>
        {#each ready.slice(0, maxShown) as p (p.person)}
          <li>
            <PersonChip name={p.name} wide>
              <span>{candidateWords(p, desk.county.skills, i)}</span>
              <HowFar candidate={p} />
            </PersonChip>
          </li>
        {/each}
        {#each others as p (p.person)}
          <li>
            <PersonChip name={p.name} state="away" wide>
              <span>{candidateWords(p, desk.county.skills, i)}</span>
              <HowFar candidate={p} />
            </PersonChip>
          </li>
        {/each}
      </ul>
      {#if !candidates}
        <p class="quiet">{askingWords(desk)}</p>
      {:else if !ready.length && !sent}
        <p class="quiet">{say('desk.send.nobody')}</p>
      {/if}
    {/if}
    <div class="go">
      {#if sent}
        <button type="button" class="act" disabled>✓ {say('desk.send.sent', { who: sent.name })}</button>
      {:else if best && proposes}
        <button type="button" class="act" onclick={press} onpointerenter={() => (held = best.person)} onpointerleave={() => (held = undefined)}>
          {say('desk.send.whom', { who: best.name })}
          {#if best === ready[0]}<kbd>D ↵</kbd>{/if}
        </button>
      {/if}
      <button type="button" class:act={wantsMediator && !lacks.length} onclick={choose}>{say(proposes ? 'desk.send.more' : 'dispatch.assign')}{#if !proposes}&nbsp;<kbd>D</kbd>{/if}</button>
    </div>
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: 10px;
    padding: 14px 16px;
  }
  .support {
    color: var(--g2);
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 2px 12px;
  }
  ul {
    display: grid;
    gap: 8px;
  }
  ul:empty {
    display: none;
  }
  .go {
    display: flex;
    gap: 8px;
  }
  .act {
    flex: 1;
    min-height: 48px;
    font-size: 17px;
  }
  .act kbd {
    margin-left: 6px;
    border: 0;
    opacity: 0.9;
  }
</style>
