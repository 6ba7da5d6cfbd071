<script lang="ts">
  import { walksOf } from '../../lib/desk/covered.svelte';
  import { isComing } from '../../lib/duty/ownactions';
  import { pointOf } from '../../lib/geo/geo';
  import { isClosed } from '../../lib/incident/closed';
  import { may } from '../../lib/incident/decisions';
  import { stepsFor } from '../../lib/incident/outcomes';
  import { unreadMessages } from '../../lib/talk/messages';
  import Menu from '../../parts/Menu.svelte';
  import { hasLead } from '../../team/people';
  import { say, type Key } from '../../words/words.svelte';
  import { isFinished, settles, withUnsent } from './closing.svelte';
  import { mayMarkGround } from './MarkGround.svelte';
  import { endsInView } from './Settling.svelte';
  import type { Sheet, Task } from './task.svelte';

  // All that this person can do about an incident besides what is on its screen.
  const { task }: { task: Task } = $props();

  const { desk, incident: i, category, map, searcher, over, next } = $derived(task);
  const under = $derived(!over && isComing(task.step));
  const works = $derived(task.works && !isClosed(i));
  const closes = $derived(works && settles(desk, i));
  const unread = $derived(unreadMessages(desk, i));
  /** Police report on an alarm once they are there, and on a search by its clues. */
  const reportsAlarm = $derived(!under || (task.step === 'on_scene' && !i.chase));
  const reports = $derived(task.works ? works : Boolean(i.timeline ?? i.mine?.assigned) && (task.matter || reportsAlarm));
  /** Police go to the incident's place before they look around. */
  const looks = $derived(under && Boolean(i.chase) && (!task.names || task.step === 'on_scene'));
  const marks = $derived(walksOf(desk).agreed(i.id) === true || !task.names || task.leads || Boolean(searcher.held && task.there));
  const travels = $derived(Boolean(task.caller) || (!over && !task.paperwork && !task.there && Boolean(pointOf(task.goal ?? i.place))));
  /** These have a button on the screen already. */
  const inView = $derived<Partial<Record<Sheet, boolean>>>({
    way: under && !i.chase && !task.works && !task.leads && task.answers && !task.inVillage,
    timer: task.link === 'timer',
    word: task.owesWord,
    outcome: endsInView(task),
    refer: task.inVillage ? !task.disputes : under && closes && !task.reportsWay,
  });

  const sheets = $derived<[offered: unknown, sheet: Sheet, name: Key][]>([
    [looks && !searcher.sector, 'unseen', 'phone.clue.unseen'],
    [reports && stepsFor(withUnsent(desk, i), category, desk.session.person?.roles).length, 'step', 'patrol.did'],
    [closes && (task.inVillage || under) && !isFinished(desk, i), 'outcome', 'work.end'],
    [reports && !closes, 'word', 'patrol.word'],
    [works, 'hazard', 'found.raise'],
    [task.refers, 'refer', 'refer.button'],
    [task.referred && !task.forDepartment, 'department', 'refer.title'],
    [travels, 'way', 'sheet.way'],
    [!task.matter || i.check_ins?.length || (!over && hasLead(i)), 'people', 'sheet.people'],
    [!task.paperwork && i.may?.includes('checked_in'), 'timer', 'checkin.title'],
    [!over && marks && mayMarkGround(desk, i), 'ground', 'covered.label'],
    [true, 'details', 'sheet.details'],
    [task.searching && !over, 'stop', 'team.stop'],
  ]);
</script>

<Menu label={say('desk.more')}>
  {#if task.talks && !task.talksOnScreen && task.link !== 'messages'}<button type="button" onclick={() => task.showMessages()}>{say('sheet.messages')}{#if unread}<strong>{unread}</strong>{/if}</button>{/if}
  {#if task.searching && !searcher.busy && !over && (next === 'en_route' || next === 'on_scene')}<button type="button" onclick={() => task.go(next)}>{say(`phone.next.${next}`)}</button>{/if}
  {#if !over && task.leads && may(i, 'sectors_drawn') && !map.sectors.length}
    <button type="button" onclick={() => map.begin({ for: 'corners', corners: [] })}>{say('team.draw')}</button>
  {/if}
  {#if task.matter && !task.paperwork}<button type="button" onclick={() => (task.mapWanted = true)}>{say('sheet.map.open')}</button>{/if}
  {#each sheets.filter(([offered, sheet]) => offered && !inView[sheet]) as [, sheet, name] (sheet)}<button type="button" onclick={() => (task.sheet = sheet)}>{say(name)}</button>{/each}
</Menu>
