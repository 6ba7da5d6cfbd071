<script lang="ts">
  import { metresTo, nearMetres, placeOf, whereParts } from '../../lib/desk/where';
  import { unreadMessages } from '../../lib/talk/messages';
  import CountyMap from '../../map/CountyMap.svelte';
  import Covered from '../../map/Covered.svelte';
  import Messages from '../../parts/Messages.svelte';
  import NearbyList from '../../parts/NearbyList.svelte';
  import Tabs from '../../parts/Tabs.svelte';
  import { hasLead, peopleCount } from '../../team/people';
  import People from '../../team/People.svelte';
  import SectorFoot from '../../team/SectorFoot.svelte';
  import SectorTitle from '../../team/SectorTitle.svelte';
  import { cardWords } from '../../words/cards.svelte';
  import { responseWords } from '../../words/phrases';
  import { exactWords } from '../../words/spot';
  import { say } from '../../words/words.svelte';
  import { routeTo } from './route.svelte';
  import type { Task } from './task.svelte';
  import TimerLink from './TimerLink.svelte';

  // The map of an alarm, under what this person is doing there. It takes the room that is left, and folds when that is too little.
  const { task, wide }: { task: Task; /** it has the whole screen, and does not fold */ wide: boolean } = $props();

  const { desk, incident: i, searcher, map, caller, over, roomy } = $derived(task);
  const folded = $derived(!wide && task.cramped);
  const meeting = $derived(i.team?.meeting?.place);
  /** Nobody needs a route beside his own sector, nor the leader one across all sectors. */
  const arrived = $derived(searcher.nearest ? (metresTo(desk, searcher.nearest) ?? 0) < nearMetres : task.leads && Boolean(i.team?.drawn));
  const route = routeTo(() => desk, () => caller ?? (over || arrived ? undefined : (task.goal ?? i.place)), () => (task.goal ? undefined : i));
  const doing = $derived.by(() => {
    if (task.step === 'released' && task.releasedFor) return task.releasedFor === 'enough' ? say('phone.end.enough.why') : responseWords(task.step, task.releasedFor, i.alarm.open);
    if (task.step) return say(`phone.now.${task.step}`);
    return task.part.assigned ? say('phone.sent') : '';
  });
  const unread = $derived(unreadMessages(desk, i));
  const tabs = $derived([
    { id: 'map' as const, title: say('sheet.map') },
    { id: 'messages' as const, title: say('sheet.messages'), news: task.tab === 'messages' ? 0 : unread },
    { id: 'people' as const, title: say('sheet.people.count', { n: peopleCount(i) }) },
  ]);
</script>

{#snippet title()}
  {#if searcher.sector}<SectorTitle {desk} {searcher} brief={folded} />{:else if !over}<strong class="doing">{doing}</strong>{/if}
{/snippet}

{#snippet view()}
  <div class={['view', { folded }]}>
    {#if folded}
      <button type="button" class="plain open" onclick={() => (task.mapWanted = true)}>
        {#if !task.tabbed || searcher.sector}{@render title()}{/if}
        <TimerLink {task} text />
        <strong class="link">{say('sheet.map.open')} <span aria-hidden="true">›</span></strong>
      </button>
    {:else if over || (task.leads && task.searching)}<div class="foot"><TimerLink {task} /></div>
    {:else if task.link === 'messages'}
      <div class="head">
        <div class="stack">{@render title()}<TimerLink {task} text /></div>
        <button type="button" class="plain talk" onclick={() => task.showMessages()}>{say('sheet.messages')} {#if unread}<span class="news figures">{unread}</span>{/if}</button>
      </div>
    {:else}<div class="head">{@render title()}<TimerLink {task} offers /></div>{/if}
    {#key folded}
      <div class="map" hidden={folded && task.tabbed}>
        <CountyMap county={desk.county} incidents={[i]} selected={i.id} me={placeOf(desk)} route={folded || (over && !caller) ? undefined : route.words} line={route.line} goal={task.goal} overlay={map.overlay} names={task.names} still={folded} near select={() => undefined} />
      </div>
    {/key}
  </div>
  {#if !over && !folded && !map.task}
    {#if map.sectors.length && task.leads}<div class="foot"><SectorFoot {desk} incident={i} {map} /></div>
    {:else if roomy}
      <div class="foot lines">
        {#if meeting}<p><strong>{say('team.meeting')}</strong> {whereParts(desk, meeting, exactWords(meeting, desk.county)).join(' ')}</p>
        {:else if !i.team?.leader && hasLead(i)}<p>{say('team.leader.none')}</p>{/if}
        {#if !i.chase}<NearbyList {desk} incident={i} here={desk.own.exact} first brief />{/if}
        <p class="quiet">{cardWords(i.card?.dont) || say('card.observe')}</p>
      </div>
    {/if}
  {/if}
{/snippet}

<div class={['card', { tabbed: task.tabbed, sector: searcher.sector }]} bind:clientHeight={task.room}>
  {#if task.tabbed}
    <Tabs {tabs} bind:open={task.tab}>
      {#if task.tab === 'map'}{@render view()}
      {:else if task.tab === 'messages'}<div class="list"><Messages {desk} incident={i} /></div>
      {:else}<div class="list"><People {desk} incident={i} /></div>{/if}
    </Tabs>
  {:else}{@render view()}{/if}
  {#if !over}<div class="foot"><Covered {desk} incident={i} legend={task.tab === 'map' && roomy} /></div>{/if}
</div>

<style>
  .card {
    display: flex;
    flex: 1 0 0;
    flex-direction: column;
    min-height: 72px;
    overflow: hidden;
  }
  .tabbed {
    min-height: 88px;
  }
  .tabbed.sector {
    min-height: 116px;
  }
  .view,
  .list {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
  }
  .list {
    padding: 4px 14px 10px;
  }
  .head {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: space-between;
    gap: 0 10px;
    min-height: 52px;
    padding: 4px 16px;
    line-height: 1.25;
  }
  .doing {
    font-size: 20px;
  }
  .foot {
    flex: none;
    padding: 0 16px;
  }
  .lines {
    padding: 6px 16px 8px;
    line-height: 1.3;
  }
  .stack {
    display: grid;
  }
  .talk {
    flex: none;
    gap: 6px;
    padding: 0;
    color: var(--act);
  }
  .news {
    min-width: 1.4em;
    padding: 0 6px;
    border-radius: 0.7em;
    background: var(--act);
    color: var(--ground);
  }
  .map {
    position: relative;
    flex: 1;
    min-height: 0;
  }
  .map > :global(*) {
    position: absolute;
    width: 100%;
    min-height: 0;
  }
  .folded {
    position: relative;
    flex-direction: row;
  }
  .folded .map {
    flex: 0 0 36%;
  }
  .open {
    display: grid;
    flex: 1;
    align-content: center;
    padding: 0 0 0 12px;
    color: var(--ink);
    font-weight: 400;
    line-height: 1.25;
    text-align: left;
  }
  .link {
    color: var(--act);
  }
  /* The small map is part of the target. */
  .open::after {
    content: '';
    position: absolute;
    top: 0;
    right: 0;
    bottom: 0;
    left: 0;
    z-index: 1;
  }
  @media (min-height: 601px) {
    .card :global([role='tab']) {
      min-height: 52px;
      font-size: 19px;
    }
  }
</style>
