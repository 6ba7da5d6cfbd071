<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import { leaderOf } from '../lib/county/colleagues';
  import { may } from '../lib/incident/decisions';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { pointOf } from '../lib/geo/geo';
  import { lastApp, mapLink } from '../lib/geo/mapapps';
  import { whereParts } from '../lib/desk/where';
  import Dialog from '../parts/Dialog.svelte';
  import SentMark from '../parts/SentMark.svelte';
  import { roleName } from '../words/roles.svelte';
  import { exactWords } from '../words/spot';
  import { say } from '../words/words.svelte';
  import { directs, leads, nameOf, successors } from './lead';
  import MeetingDialog from './MeetingDialog.svelte';
  import { hasLead } from './people';
  import type { TeamMap } from './teammap.svelte';

  // Who leads an alarm and where its people meet, with the buttons of those who may change that.
  const { desk, incident: i, map, done }: { desk: Desk; incident: Shown; map: TeamMap; /** Closes what covers the map, which is about to be tapped. */ done?: () => void } = $props();

  /** The incident is the one on the screen when the dialog opened: a change of the lead since then must not be overridden unseen. */
  let asking = $state.raw<{ what: 'take' | 'hand'; of: Shown }>();
  let placing = $state(false);

  const me = $derived(desk.session.person?.id);
  const leader = $derived(leaderOf(desk.county, i));
  const own = $derived(leads(desk, i));
  const meeting = $derived(i.team?.meeting?.place);
  const point = $derived(pointOf(meeting));
  const others = $derived(successors(desk, i));
  const decides = $derived(may(i, 'led') && map.unsent?.body.kind !== 'led');

  function lead(person: string | undefined): void {
    void desk.decide(asking?.of ?? i, { kind: 'led', ...(person ? { person } : {}) });
    asking = undefined;
  }

  function take(): void {
    if (leader) asking = { what: 'take', of: i };
    else lead(me);
  }
</script>

{#if hasLead(i)}
  <section aria-label={say('team.title')}>
    <div class="row">
      <p>
        {#if !leader}<span class="quiet">{say('team.leader.none')}</span>
        {:else if own}<strong>{say('team.leader.you')}</strong>
        {:else}<span class="quiet">{say('team.leader')}</span> <strong>{nameOf(leader)}</strong> {#if leader.name && leader.role}<span class="quiet">{roleName(leader.role)}</span>{/if}{/if}
      </p>
      {#if decides && !own}<button type="button" class={{ plain: leader }} onclick={take}>{say('team.take')}</button>{/if}
      {#if decides && directs(i) && (leader || others.length)}<button type="button" class="plain" onclick={() => (asking = { what: 'hand', of: i })}>{say('team.hand')}</button>{/if}
      {#if !meeting && directs(i)}<button type="button" class="plain" onclick={() => (placing = true)}>{say('team.meeting.set')}</button>{/if}
    </div>
    {#if meeting}
      {const [where, far] = $derived(whereParts(desk, meeting, exactWords(meeting, desk.county)))}
      <div class="row">
        <p><span class="quiet">{say('team.meeting')}</span> <strong>{where}</strong> {#if far}<small>{far}</small>{/if}</p>
        {#if directs(i)}<button type="button" class="plain" aria-label={say('team.meeting.move.label')} onclick={() => (placing = true)}>{say('team.meeting.move')}</button>{/if}
        {#if point && desk.page === 'patrol'}
          <a href={mapLink(lastApp(), point, say('navigate.there'))} target="_blank" rel="noopener noreferrer" aria-label={say('team.meeting.go.label')}>{say('team.meeting.go')}</a>
        {/if}
      </div>
    {/if}
    {#if map.unsent}<p><SentMark item={map.unsent} /></p>{/if}
  </section>
{/if}

{#if asking?.what === 'take'}
  <Dialog title={say('team.take.ask', { name: nameOf(leaderOf(desk.county, asking.of)) })} close={() => (asking = undefined)}>
    <div class="choices">
      <button type="button" class="act" onclick={() => lead(me)}>{say('team.take.yes')}</button>
      <button type="button" data-first onclick={() => (asking = undefined)}>{say('app.back')}</button>
    </div>
  </Dialog>
{:else if asking}
  <Dialog title={say('team.hand.ask')} close={() => (asking = undefined)}>
    <div class="choices">
      {#each others as r (r.person)}<button type="button" onclick={() => lead(r.person)}>{nameOf(r)} · {roleName(r.role ?? '')}</button>
      {:else}<p>{say('team.hand.nobody')}</p>{/each}
      {#if leader}<button type="button" class="plain" onclick={() => lead(undefined)}>{say(own ? 'team.hand.give_up' : 'team.hand.none')}</button>{/if}
    </div>
  </Dialog>
{/if}
{#if placing && directs(i)}<MeetingDialog {desk} incident={i} {map} close={() => (placing = false)} picking={done} />{/if}

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    min-height: 32px;
  }
  .row p {
    flex: 1 1 7em;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  small {
    display: block;
    font-size: 1em;
  }
  .row button,
  a {
    flex: none;
    padding: 0 10px;
  }
  a {
    font-weight: 600;
    line-height: 44px;
  }
  .choices {
    display: grid;
    gap: 10px;
  }
  .choices button {
    min-height: 56px;
  }
</style>
