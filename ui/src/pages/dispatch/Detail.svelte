<script lang="ts">
  import { untrack } from 'svelte';
  import Answering from '../../bulletin/Answering.svelte';
  import { answersProposal } from '../../bulletin/who';
  import type { Candidate, Candidates, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import { slipsOf } from '../../lib/incident/undo';
  import { attentionOf } from '../../lib/talk/channel.svelte';
  import { hasMessages, unreadMessages } from '../../lib/talk/messages';
  import { clock } from '../../lib/time/clock.svelte';
  import Chase from '../../parts/Chase.svelte';
  import Messages from '../../parts/Messages.svelte';
  import PagedTimeline from '../../parts/PagedTimeline.svelte';
  import Tabs from '../../parts/Tabs.svelte';
  import Undo from '../../parts/Undo.svelte';
  import { peopleCount } from '../../team/people';
  import Sectors from '../../team/Sectors.svelte';
  import type { TeamMap } from '../../team/teammap.svelte';
  import { textsHere } from '../../words/texts';
  import { say } from '../../words/words.svelte';
  import Course from './Course.svelte';
  import Head from './Head.svelte';
  import Links from './Links.svelte';
  import MergedReports from './MergedReports.svelte';
  import NextStep from './NextStep.svelte';
  import Reach from './Reach.svelte';
  import TestSheet from './TestSheet.svelte';
  import { may, type ActionButton } from './buttons';
  import { awaitsReply } from './facts';
  import { isVillagesTurn, type Stuck } from './settling';
  import { shortfallOf } from './shortfall';

  // The selected incident: a head that stays, with the next step and the buttons, and tabs for the rest.
  const { desk, incident: i, candidates, stuck, map, act, send, merge, unmerge, step, show }: {
    desk: Desk;
    incident: Shown;
    candidates: Candidates | undefined;
    stuck: Stuck | undefined;
    map: TeamMap;
    act: (does: ActionButton['does'], call?: string) => void;
    send: (p: Candidate[]) => void;
    merge: (other: string) => void;
    unmerge: (other: string) => void;
    /** Opens the form of one step. */
    step: (id: string) => void;
    show: (id: string) => void;
  } = $props();

  type Tab = 'people' | 'messages' | 'sectors' | 'course';
  /** From this width in pixels on, the messages have a column of their own. */
  const roomForTwo = 720;

  let width = $state(0);
  const id = $derived(i.id);
  /** Each incident opens on the tab that suits it. */
  let picked = $derived<Tab>(id && untrack(() => !isClosed(i) && (i.waves.length || i.support?.length)) ? 'people' : 'course');

  const category = $derived(desk.county.category(i.category));
  /** While the village settles it, or a test runs, the desk is urged to nothing. */
  const aside = $derived(isVillagesTurn(i, stuck) || Boolean(category?.test));
  const shortfall = $derived(shortfallOf(i, candidates, aside));
  const beside = $derived(width >= roomForTwo);
  const people = $derived(peopleCount(i));
  /** The latest slip stands above the tabs. */
  const earlierSlips = $derived(isClosed(i) ? [] : slipsOf(i, clock.now).slice(0, -1));
  const tabs = $derived(
    [
      { id: 'people' as Tab, title: `${say('desk.tab.people')} ${people || ''}`, has: true },
      { id: 'messages' as Tab, title: say('desk.tab.messages'), news: unreadMessages(desk, i), has: !beside && hasMessages(desk, i) },
      { id: 'sectors' as Tab, title: say('desk.tab.sectors'), has: Boolean(i.chase ?? i.team?.drawn) || i.may?.includes('sectors_drawn') },
      { id: 'course' as Tab, title: say('desk.tab.course'), has: true },
    ].filter((tab) => tab.has),
  );
  const open = $derived(tabs.some((tab) => tab.id === picked) ? picked : 'course');

  $effect(() => {
    const { wanted, speaks } = attentionOf(desk);
    if (!beside && (wanted === i.id || speaks === i.id)) picked = 'messages';
  });
  $effect(() => {
    if (map.chosen ?? map.task) picked = 'sectors';
  });

  /** Shows a photo to everybody who is called. */
  function putOnCard(photo: string): void {
    void desk.decide(i, { kind: 'card_updated', card: { ...textsHere(i.card ?? {}), photo } });
  }
</script>

<!-- What a part has fetched or unfolded must not stay on show for the next incident. -->
{#key id}
  <div class="columns" bind:clientWidth={width}>
    <div class="column main">
      <Head {desk} incident={i} {shortfall} {stuck} {merge} {show} more={() => act('edit')} />
      <NextStep {desk} incident={i} {candidates} {shortfall} {aside} {map} {act} {send} {step} {show} />
      {#if !beside && open !== 'messages' && awaitsReply(i)}<button type="button" class="waits" onclick={() => (picked = 'messages')}>{say('desk.reporter.waits')}</button>{/if}
      <div class="tabbed">
        <Tabs {tabs} bind:open={() => open, (tab) => (picked = tab)}>
          {#if open === 'people' && category?.test}
            <TestSheet {desk} incident={i} />
          {:else if open === 'people'}
            <Reach {desk} incident={i} list={() => act('deliveries')} />
          {:else if open === 'messages'}
            <Messages {desk} incident={i} />
          {:else if open === 'sectors'}
            <Sectors {desk} incident={i} {map} />
            {#if !i.team?.drawn}<Chase {desk} incident={i} />{/if}
          {:else}
            <div class="course">
              {#if answersProposal(i)}<Answering {desk} incident={i} />{/if}
              {#each i.undoing ? [] : earlierSlips as slip (slip.event)}<Undo {desk} incident={i} {slip} />{/each}
              <Course {desk} incident={i} />
              <Links {desk} incident={i} {show} />
              <MergedReports {desk} incident={i} {unmerge} />
            </div>
            <section aria-label={say('dispatch.timeline')}>
              <PagedTimeline {desk} incident={i} turns={i.turns} card={!isClosed(i) && may(i, 'card_updated') ? putOnCard : undefined} onCard={i.card?.photo} />
            </section>
          {/if}
        </Tabs>
      </div>
    </div>
    {#if beside}
      <div class="column beside">
        <h3>{say('desk.tab.messages')}</h3>
        <Messages {desk} incident={i} />
      </div>
    {/if}
  </div>
{/key}

<style>
  .columns {
    display: flex;
    flex: 1;
    min-height: 0;
  }
  .column {
    display: flex;
    flex: 1 1 428px;
    flex-direction: column;
    min-width: 0;
    padding: 12px 18px 0;
  }
  .beside {
    flex-basis: 370px;
    border-left: 1px solid var(--line);
  }
  h3 {
    margin: 4px 0 8px;
    font-size: 17px;
  }
  .waits {
    flex: none;
    margin-top: 4px;
    background: var(--honey-soft);
    color: var(--ink);
  }
  .tabbed {
    display: flex;
    flex: 1 0 170px;
    flex-direction: column;
    min-height: 0;
  }
  .course {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 4px;
    padding-top: 8px;
  }
  section {
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
  }
</style>
