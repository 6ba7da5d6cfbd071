<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import { shortNumber } from '../../lib/incident/number';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import NearbyList from '../../parts/NearbyList.svelte';
  import Recorded from '../../parts/Recorded.svelte';
  import RedButtonLink from '../../parts/RedButtonLink.svelte';
  import Unconfirmed from '../../parts/Unconfirmed.svelte';
  import WordsLost from '../../parts/WordsLost.svelte';
  import Written from '../../parts/Written.svelte';
  import { spotWords } from '../../words/lastseen';
  import { categoryWords } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';
  import Facts from './Facts.svelte';
  import InVillage from './InVillage.svelte';
  import Outcome from './Outcome.svelte';
  import Similar from './Similar.svelte';
  import type { Stuck } from './settling';
  import type { Shortfall } from './shortfall';
  import { whereWords } from './titles';

  // What an incident is and where, how it ended, and what the desk must know before it acts.
  const { desk, incident: i, shortfall, stuck, merge, show, more }: {
    desk: Desk;
    incident: Shown;
    shortfall: Shortfall;
    stuck: Stuck | undefined;
    merge: (other: string) => void;
    show: (id: string) => void;
    /** Opens what the head has no room for. */
    more: () => void;
  } = $props();

  const category = $derived(desk.county.category(i.category));
</script>

<header>
  {#if i.grade < 4}<GradeMark grade={i.grade} />{/if}
  <h2>{#if i.drill}<DrillMark />&nbsp;{/if}<DeviceMark of={i} {category} />{categoryWords(category, i.category)} · {spotWords(i.place, desk.county.gridName) || whereWords(desk, i)}</h2>
  <p class="state quiet">
    {#if i.sealed}<strong>{say('desk.sealed')}</strong>{/if}
    {#if i.status === 'reported' || (i.alarm.open && !isClosed(i))}<span>{say(`grade.${i.grade}`)}</span>{:else}<strong>{sayName('status', i.status)}</strong>{/if}
    <span class="figures">#{shortNumber(i.id)}</span>
    {#if i.provisional}<Recorded />{/if}
  </p>
</header>
<!-- It scrolls when a form below takes its room, which a keyboard can do only with the focus in it. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="known" tabindex="0">
  {#if i.silent}<p class="notice" role="note">{say('dispatch.silent')}</p>{/if}
  <Unconfirmed {desk} incident={i} marked={!i.held} />
  <Outcome {desk} incident={i} />
  <Facts {desk} incident={i} {shortfall} {more} />
  <RedButtonLink {desk} incident={i} {show} />
  {#if i.village_only}<p class="notice" role="status">{say('place.villageonly')}</p>{/if}
  <WordsLost incident={i} me={desk.session.person?.id} />
  {#if i.supervision}<p class="notice" role="note"><Written text={say('course.supervised', { reason: sayName('clock', i.supervision.reason) })} /></p>{/if}
  {#if i.unattended}<p class="notice" role="note">{say(`unattended.${i.unattended}`)}</p>{/if}
  <InVillage {desk} incident={i} {stuck} />
  {#if !isClosed(i) && !i.chase}<NearbyList {desk} incident={i} brief first />{/if}
  <Similar {desk} incident={i} {merge} {show} />
</div>

<style>
  header {
    display: flex;
    flex: none;
    align-items: flex-start;
    gap: 8px;
    line-height: 30px;
  }
  header > :global(.mark) {
    height: 30px;
  }
  h2 {
    display: -webkit-box;
    flex: 1 1 auto;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
    overflow: hidden;
    font-size: 20px;
    overflow-wrap: anywhere;
  }
  .state {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: 0 5px;
    max-width: 40%;
    font-size: 14px;
  }
  /* It gives way only where a low window would otherwise lose the next step or the tabs. */
  .known {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
    margin: 0 -18px;
    padding: 4px 18px 10px;
    overflow-y: auto;
  }
  .known :global(.notice) {
    padding: 5px 12px;
  }
</style>
