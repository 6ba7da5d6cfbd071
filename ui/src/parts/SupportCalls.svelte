<script lang="ts">
  import type { Shown, Support } from '../lib/api/api';
  import { nameIn } from '../lib/duty/checkin';
  import { clock } from '../lib/time/clock.svelte';
  import { isClosed } from '../lib/incident/closed';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { pointOf } from '../lib/geo/geo';
  import { comesTo, goToHelp, mayHelp, standingCalls } from '../lib/desk/support';
  import { hourOf } from '../lib/time/times';
  import { agoWords } from '../lib/desk/where';
  import { say, type Key } from '../words/words.svelte';
  import CallLink from './CallLink.svelte';
  import LastPosition from './LastPosition.svelte';
  import Responders from './Responders.svelte';
  import Written from './Written.svelte';

  // Other people's calls for support and missed check-ins, on a phone. One's own is in MySupport.
  const { desk, incident: i, all = false }: { desk: Desk; incident: Shown; /** also open calls that this person does not go to */ all?: boolean } = $props();

  const me = $derived(desk.session.person);
  const calls = $derived(standingCalls(i, clock.now).filter((s) => s.by !== me?.id && (all || s.fine || comesTo(s, me?.id))));
  const mayGo = $derived(mayHelp(desk, i));
  const going = (s: Support): boolean => comesTo(s, me?.id);
  const endWords = (s: Support): Key => (!s.settled_by ? 'checkin.fine.by' : s.settled_by === s.by ? 'support.fine.by' : 'support.settled.by');
</script>

{#each calls as s (s.by)}
  {const person = $derived(desk.county.nameOf(s.by, s.name ?? nameIn(i, s.by)))}
  {const number = $derived(s.phone ?? desk.county.person(s.by)?.phone)}
  {#if s.fine}
    <p class="fine" role="status">✓ {say(endWords(s), { person, time: hourOf(s.fine) })}</p>
  {:else}
    {const title = $derived(say(s.missed ? 'checkin.missed.by' : 'dispatch.support.from', { person }))}
    <section class="card" aria-label={title}>
      <p><strong class="title">{title}</strong> <span class="figures">{hourOf(s.at)} {#if clock.known}· {agoWords(s.at, clock.now)}{/if}</span></p>
      {#if s.words}<p><Written text={s.words} /></p>{/if}
      <LastPosition {desk} call={s} task={pointOf(i.place)} />
      {#if going(s)}<p role="status"><strong>✓ {say('support.going')}</strong></p>
      {:else if s.responders?.length}<Responders people={s.responders} />
      {:else}<p>{say('support.nobody')}</p>{/if}
      <div class="next">
        {#if number}<CallLink {number} label="desk.responder.call" />{/if}
        {#if mayGo && !going(s)}<button type="button" onclick={() => goToHelp(desk, i.id, s.event)}>{say('patrol.support.going')}</button>{/if}
      </div>
    </section>
  {/if}
{/each}
{#if i.mine?.helps && !i.support}<p class={{ fine: i.mine.helps.fine }} role="status"><strong>{say(i.mine.helps.fine ? 'checkin.fine.why' : 'support.task')}</strong></p>
{:else if i.mine?.said_fine && !i.mine.support && !isClosed(i)}<p class="fine" role="status">✓ {say('checkin.fine.own', { time: hourOf(i.mine.said_fine) })}</p>{/if}

<style>
  section {
    display: grid;
    gap: 4px;
    padding: 10px 14px;
    border-left: 8px solid var(--g1);
  }
  .title {
    font-size: 19px;
  }
  .next {
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
  }
  .fine {
    padding: 10px 14px;
    border-radius: 12px;
    background: var(--fine-soft);
    color: var(--fine);
    font-weight: 700;
  }
</style>
