<script lang="ts">
  import type { Snippet } from 'svelte';
  import Answering from '../../bulletin/Answering.svelte';
  import { answersProposal } from '../../bulletin/who';
  import type { Shown } from '../../lib/api/api';
  import { isOfDepartment } from '../../lib/county/delivery';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import { isCommitted } from '../../lib/incident/participation';
  import { attentionOf } from '../../lib/talk/channel.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import Messages from '../../parts/Messages.svelte';
  import Slip from '../../parts/Slip.svelte';
  import StepBar from '../../parts/StepBar.svelte';
  import MapTask from '../../team/MapTask.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import DepartmentWork from './DepartmentWork.svelte';
  import Facts from './Facts.svelte';
  import MapCard from './MapCard.svelte';
  import More from './More.svelte';
  import OwnSteps from './OwnSteps.svelte';
  import Settling from './Settling.svelte';
  import Sheets from './Sheets.svelte';
  import SupportButton from './SupportButton.svelte';
  import { Task } from './task.svelte';
  import VillageSteps from './VillageSteps.svelte';

  // One incident on the full screen: what it is, the map or the messages, and the next step within reach of the thumb.
  const { desk, incident: i, close, select, bar }: { desk: Desk; incident: Shown; close: () => void; select: (id: string) => void; bar?: Snippet } = $props();

  /** Below this height of the window, in px, a tab or a tap on the map needs all the room. */
  const short = 600;

  const task = new Task(() => desk, () => i);
  let height = $state(window.innerHeight);
  const tapping = $derived(Boolean(task.map.task ?? task.map.chosen));
  const wide = $derived(task.mapWanted || (tapping && task.matter) || (height <= short && (tapping || (task.tabbed && task.tab !== 'map'))));

  const standing = $derived.by(() => {
    if (task.over) return '';
    if (task.leads) return say('sheet.leading');
    if (task.matter) return isCommitted(task.part) ? say('sheet.yours') : '';
    const searching = i.chase && i.responders?.filter((r) => r.searches || r.step === 'on_scene').length;
    if (searching) return say('sheet.searching', { n: searching });
    return i.coming ? say('sheet.going', { n: i.coming }) : '';
  });

  $effect(() => {
    const { wanted, speaks } = attentionOf(desk);
    if (wanted === i.id || speaks === i.id) task.showMessages();
  });

  $effect(() => {
    if (tapping) [task.sheet, task.tab] = [undefined, 'map'];
  });

  function back(): void {
    if (!wide) return close();
    [task.mapWanted, task.tab] = [false, 'map'];
    task.map.close();
  }
</script>

<svelte:window bind:innerHeight={height} />

<main aria-labelledby="incident">
  <header>
    <button type="button" class="plain back" aria-label={say('app.back')} onclick={back}><svg viewBox="0 0 24 24" aria-hidden="true"><path d="m15 5-7 7 7 7" /></svg></button>
    <div class="title">
      <h1 id="incident">{#if i.drill}<DrillMark />{/if}{#if i.grade < 4}<span class="mark"><GradeMark grade={i.grade} /></span>{/if} {categoryWords(task.category, i.category)}</h1>
      <p class="quiet">{standing}</p>
    </div>
    <More {task} />
  </header>
  {@render bar?.()}
  {#if !wide}<Slip {desk} incident={i} />{/if}
  {#if task.forDepartment && !wide}
    {#key task.forDepartment.department}<DepartmentWork {task} own={task.forDepartment}><Facts {task} {select} /></DepartmentWork>{/key}
  {:else}
    {const talks = $derived(task.matter && task.talks && task.talksOnScreen && !wide)}
    <!-- It scrolls, so keys have to reach it. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class={['facts', { bare: wide, alone: task.matter && !talks && !wide }]} tabindex="0">
      <Facts {task} {select} urgentOnly={wide} />
      {#if answersProposal(i) && !wide}<Answering {desk} incident={i} />{/if}
    </div>
    {#if wide || !task.matter}<MapCard {task} {wide} />
    {:else if talks}<div class="talk"><Messages {desk} incident={i} /></div>{/if}
  {/if}
  {#if tapping}<MapTask incident={i} map={task.map} />
  {:else}
    <div class={['steps', { wide }]}>
      <StepBar>
        {#if task.owesWord}<button type="button" class="act big" onclick={() => (task.sheet = 'word')}>{say('patrol.word')}</button>{/if}
        {#if !task.over && task.inVillage}<VillageSteps {task} />
        {:else if !task.over && task.answers}<OwnSteps {task} />
        {:else if !isClosed(i)}
          {#if task.works}<Settling {task} />
          {:else if task.onlyReported && !isOfDepartment(desk.session.person)}<p role="status">{say(i.coming ? 'kiosk.taken' : 'phone.report.waits')}</p>{/if}
          {#if task.over && !task.works && task.step === 'on_scene'}<button type="button" onclick={() => task.go('released')}>{say('phone.next.released')}</button>{/if}
          {#if task.mayCall}<SupportButton {desk} incident={i} />{/if}
        {/if}
      </StepBar>
    </div>
  {/if}
</main>
<Sheets {task} />

<style>
  main {
    --side: 14px;
    --gap: 10px;
    --around-bar: 0;
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    padding: 0 var(--side) 16px;
  }
  header {
    display: flex;
    flex: none;
    align-items: center;
    min-height: 60px;
    margin: 0 calc(4px - var(--side));
  }
  header :global(.menu > button) {
    padding: 0 10px;
  }
  .back {
    display: grid;
    flex: none;
    place-items: center;
    padding: 0;
    color: var(--ink);
  }
  .back svg {
    width: 22px;
    fill: none;
    stroke: currentColor;
    stroke-linecap: round;
    stroke-linejoin: round;
    stroke-width: 2;
  }
  .title {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 12px;
    min-width: 0;
    line-height: 1.2;
  }
  h1 {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: 21px;
  }
  .mark {
    display: flex;
    font-size: 17px;
  }
  /* Its padding leaves room for the shadows of cards. */
  .facts {
    display: grid;
    flex: 0 1 auto;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    gap: var(--gap);
    min-height: 0;
    margin: 0 calc(-1 * var(--side));
    padding: var(--gap) var(--side);
    overflow-y: auto;
    outline-offset: -3px;
  }
  .bare {
    padding-top: 0;
  }
  .alone {
    flex-grow: 1;
  }
  .talk {
    display: flex;
    flex: 1 0 30vh;
    flex-direction: column;
    padding: 0 4px;
  }
  .steps {
    flex: none;
    margin-top: var(--gap);
  }
  .wide :global(.big),
  .wide :global(.upper) {
    display: none;
  }
  @media (max-height: 600px) {
    main {
      --side: 10px;
      --gap: 8px;
      padding-bottom: 10px;
    }
    header {
      min-height: 46px;
    }
    h1 {
      font-size: 18px;
    }
    .talk {
      flex-basis: 100px;
    }
    .title p {
      display: none;
    }
  }
</style>
