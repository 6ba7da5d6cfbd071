<script lang="ts">
  import { isComing } from '../../lib/duty/ownactions';
  import { pointOf } from '../../lib/geo/geo';
  import { isClosed } from '../../lib/incident/closed';
  import { may } from '../../lib/incident/decisions';
  import { stepsFor } from '../../lib/incident/outcomes';
  import { unreadMessages } from '../../lib/talk/messages';
  import Menu from '../../parts/Menu.svelte';
  import { hasLead } from '../../team/people';
  import { say, type Key } from '../../words/words.svelte';
  import { hasAgreement, isFinished, settles, withUnsent } from './closing.svelte';
  import { mayMarkGround } from './MarkGround.svelte';
  import { maySayFound } from './SayFound.svelte';
  import type { Sheet, Task } from './task.svelte';

  // All that this person can do about an incident besides the next step.
  const { task }: { task: Task } = $props();

  const { desk, incident: i, category, map, over, next } = $derived(task);
  const under = $derived(!over && isComing(task.step));
  const works = $derived(task.works && !isClosed(i));
  const reports = $derived(task.works ? works : Boolean(i.timeline ?? i.mine?.assigned));
  const closes = $derived(works && settles(desk, i));
  const unread = $derived(task.talksOnScreen ? 0 : unreadMessages(desk, i));
  const travels = $derived(Boolean(task.caller ?? (!over && !task.paperwork && pointOf(task.searcher.goal ?? i.place))));

  const sheets = $derived<[offered: unknown, sheet: Sheet, name: Key][]>([
    [under && i.chase, 'unseen', 'phone.clue.unseen'],
    [!over && maySayFound(task), 'found', 'kiosk.found'],
    [reports && stepsFor(withUnsent(desk, i), category, desk.session.person?.roles).length, 'step', 'patrol.did'],
    [closes && !isFinished(desk, i), 'outcome', hasAgreement(i, category) ? 'sheet.outcome.other' : 'village.done'],
    [reports && !closes, 'word', 'patrol.word'],
    [works, 'hazard', 'found.raise'],
    [task.refers, 'refer', 'refer.button'],
    [task.referred && !task.forDepartment, 'department', 'refer.title'],
    [!over && hasLead(i), 'lead', 'team.title'],
    [travels, 'way', 'sheet.way'],
    [!task.matter || i.check_ins?.length, 'people', 'sheet.people'],
    [!task.paperwork && i.may?.includes('checked_in'), 'timer', 'checkin.title'],
    [!over && mayMarkGround(desk, i), 'ground', 'covered.label'],
    [true, 'details', 'sheet.details'],
    [i.timeline?.length, 'timeline', 'dispatch.timeline'],
    [task.searching && !over, 'stop', 'team.stop'],
  ]);
</script>

<Menu label={say('desk.more')}>
  {#if task.talks && !task.talksOnScreen}<button type="button" onclick={() => task.showMessages()}>{say('sheet.messages')}{#if unread}<strong>{unread}</strong>{/if}</button>{/if}
  {#if task.searching && !over && (next === 'en_route' || next === 'on_scene')}<button type="button" onclick={() => task.go(next)}>{say(`phone.next.${next}`)}</button>{/if}
  {#if !over && may(i, 'sectors_drawn') && !map.sectors.length}
    {#if !task.searching}<button type="button" onclick={() => map.divide('anew')}>{say('team.divide')}</button>{/if}
    <button type="button" onclick={() => map.begin({ for: 'corners', corners: [] })}>{say('team.draw')}</button>
  {/if}
  {#if task.matter && !task.paperwork}<button type="button" onclick={() => (task.mapWanted = true)}>{say('sheet.map.open')}</button>{/if}
  {#each sheets.filter(([offered]) => offered) as [, sheet, name] (sheet)}<button type="button" onclick={() => (task.sheet = sheet)}>{say(name)}</button>{/each}
</Menu>
