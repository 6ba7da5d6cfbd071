<script lang="ts">
  import { answersProposal } from '../../bulletin/who';
  import { whereWords } from '../../lib/desk/where';
  import { isGood } from '../../lib/geo/fix';
  import { isClosed } from '../../lib/incident/closed';
  import { instructionsOf, isRoutine, isUnderWay } from '../../lib/incident/participation';
  import { clock } from '../../lib/time/clock.svelte';
  import Cautions from '../../parts/Cautions.svelte';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import News from '../../parts/News.svelte';
  import RedButtonLink from '../../parts/RedButtonLink.svelte';
  import SupportCalls from '../../parts/SupportCalls.svelte';
  import Unconfirmed from '../../parts/Unconfirmed.svelte';
  import WordsLost from '../../parts/WordsLost.svelte';
  import Written from '../../parts/Written.svelte';
  import { cardWords } from '../../words/cards.svelte';
  import { say } from '../../words/words.svelte';
  import DescriptionCard from './DescriptionCard.svelte';
  import { endOf } from './ends';
  import MatterCard from './MatterCard.svelte';
  import MySupport from './MySupport.svelte';
  import OpenHere from './OpenHere.svelte';
  import OwnPosition from './OwnPosition.svelte';
  import SayFound from './SayFound.svelte';
  import { isSmall } from './small';
  import type { Task } from './task.svelte';

  // What an incident is about, and whatever is wrong with it at the moment.
  const { task, select, urgentOnly = false }: { task: Task; select: (id: string) => void; /** only his own call for support */ urgentOnly?: boolean } = $props();

  const { desk, incident: i, me, category } = $derived(task);
  const into = $derived(desk.county.incidents.get(i.merged_into ?? i.mine?.merged_into ?? ''));
  const note = $derived(i.note ?? (i.mine?.raised ? i.mine.note : undefined));
  const instructions = $derived(task.over ? undefined : instructionsOf(i, me));
  const lost = $derived(!task.matter && isUnderWay([i], me) && !isGood(desk.own.fix, clock.now));
  /** Whoever is sent on a round or a visit can look after other things on the way. */
  const visits = $derived(task.works && task.part.assigned && (isRoutine(i, me) || ['visit', 'inspection'].includes(i.category)));
</script>

{#if !isClosed(i)}<MySupport {desk} incident={i} />{/if}
{#if !urgentOnly}
  <SupportCalls {desk} incident={i} />
  {#if task.redo && !i.claimed}<p class="notice" role="status">{say(`redo.${task.redo}`)}{#if i.redo}<br />{say(`redo.${i.redo.after}`)} <strong><Written text={i.redo.words} /></strong>{/if}</p>{/if}
  {#if instructions}<p class="note"><span class="quiet">{say('phone.instructions')}</span> <strong><Written text={instructions} /></strong></p>{/if}
  {#if task.over}
    <p class="over" role="status"><strong>{i.status === 'merged' && !i.waves.length ? say('phone.merged') : endOf(i.alarm?.ended_by_kind ?? i.status).title}</strong></p>
    {#if into}<button type="button" class="act" onclick={() => select(into.id)}>{say('phone.merged.show')}</button>{/if}
  {:else if !answersProposal(i)}
    {#if i.chase}<SayFound {task} />{/if}
    <Cautions {desk} incident={i} />
    {#if !task.matter}
      <DescriptionCard {desk} category={i.category} card={i.card} incident={i}>
        {#snippet where()}<DeviceMark of={i} {category} />{whereWords(desk, i.place)}{/snippet}
      </DescriptionCard>
      {#if !task.roomy && !task.leads}<p class="note quiet">{cardWords(i.card?.dont) || say('card.observe')}</p>{/if}
    {/if}
    <Unconfirmed {desk} incident={i} ringBack={!task.matter} marked={!isSmall(i, category)} />
    {#if i.village_only && !i.mine?.raised}<p class="notice" role="status">{say('place.villageonly')}</p>{/if}
    <WordsLost incident={i} {me} />
    {#if note && !task.matter && !task.searching}<p class="note"><Written text={note} /></p>{/if}
  {/if}
  {#if task.matter && !answersProposal(i)}<MatterCard {task} />{/if}
  {#if !task.over}<News incident={i} />{/if}
  {#if lost && !task.over}<OwnPosition own={desk.own} />{/if}
  <RedButtonLink {desk} incident={i} show={select} />
  {#if visits && !task.over}{#key i.id}<OpenHere {desk} incident={i} {select} />{/key}{/if}
{/if}

<style>
  .over {
    padding: 14px;
    border-radius: 18px;
    background: var(--fine-soft);
    color: var(--fine);
    font-size: 21px;
  }
  .note {
    padding: 0 4px;
    white-space: pre-line;
  }
</style>
