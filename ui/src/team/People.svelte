<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { isGood } from '../lib/geo/fix';
  import { clock } from '../lib/time/clock.svelte';
  import FixNote from '../parts/FixNote.svelte';
  import { say } from '../words/words.svelte';
  import GiveSector from './GiveSector.svelte';
  import { matchesOf, participantsOf, waysOf, type Participant } from './people';

  // Who takes part in an incident: a face, the name, and what each does now.
  const { desk, incident: i, detail }: {
    desk: Desk;
    incident: Shown;
    /** Stands below what a person does, in place of the row's buttons. */
    detail?: Snippet<[Participant]>;
  } = $props();

  const phone = $derived(desk.page === 'patrol');
  const people = $derived(participantsOf(desk.county, i, clock.now));
  const matches = $derived(matchesOf(i, clock.now));
  const blind = $derived(!i.alarm.ended_at || i.support?.length ? waysOf(i).size : 0);
  const wanted = $derived(phone && i.alarm.open ? (i.wanted ?? 0) - (i.coming ?? 0) : 0);
</script>

{#snippet row(p: Participant)}
  {const fix = $derived(p.state === 'en_route' ? desk.county.positions.get(p.person) : undefined)}
  <span class="face {p.state}" aria-hidden="true">{Array.from(p.name.trim())[0] ?? ''}</span>
  <span class="words">
    <span><strong>{p.name}</strong> {#if p.office}<span class="quiet">{p.office}</span>{/if}</span>
    <span class={['quiet', { calls: p.state === 'support' }]}>{p.doing} {#if fix && !isGood(fix, clock.now)}<FixNote {fix} />{/if}</span>
    {@render detail?.(p)}
  </span>
{/snippet}

<!-- It scrolls, so keys have to reach it. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class={['frame', { phone }]} tabindex="0">
  {#if blind}<p class="notice" role="note">{say('desk.responder.blind', { n: blind })}</p>{/if}
  {#if people.length}
    <ul aria-label={say('dispatch.answers')}>
      {#each people as p, k (p.person || k)}
        <li>
          {@render row(p)}
          {#if !detail}
            {const match = $derived(matches.find((m) => m.person === p.person))}
            {#if match}<GiveSector {desk} incident={i.id} {match} label={say('team.give', { name: match.sector.name })} />{/if}
            {#if p.phone && p.person !== desk.session.person?.id}<a href="tel:{p.phone}" aria-label="{say('team.ring')} {p.name}">{say('team.ring')}</a>{/if}
          {/if}
        </li>
      {/each}
    </ul>
  {/if}
  {#if wanted > 0}<p class="lacks">{say('phone.wanted', { n: wanted })}</p>{/if}
</div>

<style>
  .frame {
    flex: 1 1 0;
    min-height: 54px;
    padding-top: 6px;
    overflow-y: auto;
    font-size: 14px;
    line-height: 1.3;
  }
  .phone {
    font-size: 17px;
  }
  .frame :global(small) {
    font-size: 1em;
  }
  ul {
    display: grid;
    grid-template-columns: 1fr 1fr;
    grid-auto-flow: dense;
    gap: 6px;
  }
  .phone ul {
    gap: 0;
    grid-template-columns: 1fr;
  }
  li {
    display: flex;
    align-items: center;
    gap: 0 10px;
    min-height: 50px;
  }
  .words {
    display: flex;
    flex: 1;
    flex-direction: column;
    overflow-wrap: anywhere;
  }
  .phone .words {
    flex-flow: row wrap;
    align-items: baseline;
    gap: 0 8px;
  }
  strong {
    font-size: 1.07em;
  }
  .face {
    display: grid;
    flex: none;
    place-items: center;
    width: 2.1em;
    height: 2.1em;
    border: 2px solid var(--face, var(--edge-field));
    border-radius: 50%;
    font-weight: 700;
  }
  .accepted,
  .en_route {
    --face: var(--honey);
  }
  .en_route {
    background: var(--face);
    color: var(--on-honey);
  }
  .on_scene,
  .support {
    --face: var(--fine);
    background: var(--face);
    color: var(--on-grade);
  }
  .support {
    --face: var(--g1);
  }
  .away {
    border-style: dashed;
    color: var(--quiet);
  }
  .calls {
    color: var(--g1);
  }
  .lacks {
    color: var(--g2);
    font-weight: 700;
  }
  a {
    font-weight: 700;
    line-height: 44px;
    text-decoration: none;
  }
</style>
