<script lang="ts" module>
  /** Outlasts a look at an incident. */
  const unfolded = $state<Partial<Record<Group, boolean>>>({});
</script>

<script lang="ts">
  import type { DueView, Shown } from '../../lib/api/api';
  import { hearsNoAlarm, isReviewer } from '../../lib/county/groups';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { metresTo } from '../../lib/desk/where';
  import { isClosed } from '../../lib/incident/closed';
  import { confirmedFirst } from '../../lib/incident/confirmed';
  import { realFirst } from '../../lib/incident/drills';
  import { isCommitted, participationOf, referredToMe } from '../../lib/incident/participation';
  import { departmentNews, isAskedOf } from '../../lib/incident/village';
  import { unread } from '../../lib/talk/conversation.svelte';
  import { seenIn, unseen } from '../../lib/talk/thread.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import CutShort from '../../parts/CutShort.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import IncidentRow from './IncidentRow.svelte';
  import { groups, standingOf, standingOfTask, type Group, type Standing } from './rows';

  // The person's incidents by when they need him: alarms, what nobody has taken, today's work, and folded what can wait.
  // ended: tasks that remain of incidents that are not in the list, such as a second look after closing.
  // warned: a warning is open, so an empty list must not say that all is calm.
  const { desk, incidents, tasks, ended, warned = false, select }: { desk: Desk; incidents: Shown[]; tasks: DueView[]; ended: DueView[]; warned?: boolean; select: (id: string) => void } = $props();

  const folding: Group[] = ['later', 'waiting', 'village', 'ended', 'others'];
  /** A list of at most so many rows folds nothing. */
  const few = 6;

  const who = $derived(desk.session.person);

  const taskOf = (i: Shown): DueView | undefined => tasks.find((t) => t.incident === i.id);
  const isMine = (i: Shown): boolean => isCommitted(participationOf(i, who?.id));
  const dueOf = (i: Shown): number => Date.parse(referredToMe(i)?.due ?? taskOf(i)?.at ?? '') || Number.MAX_SAFE_INTEGER;
  const far = (i: Shown): number => metresTo(desk, i.place) ?? Number.MAX_SAFE_INTEGER;
  const byUrgency = (a: Shown, b: Shown): number => Number(isMine(b)) - Number(isMine(a)) || realFirst(a, b) || a.grade - b.grade || confirmedFirst(a, b) || far(a) - far(b);
  const byDate = (a: Shown, b: Shown): number => Number(isClosed(a)) - Number(isClosed(b)) || dueOf(a) - dueOf(b) || byUrgency(a, b);

  /** What is unread is never folded. */
  function standing(i: Shown): Standing {
    const plain = standingOf(i, desk.county.category(i.category), who, taskOf(i), clock.now);
    const n = unread(i, who?.id ?? '') + unseen(i, who?.id, desk.county, seenIn(i, who?.id));
    if (!n) return plain;
    if (plain.group === 'asked') return { ...plain, words: `${plain.words} · ${say('phone.unread', { n })}`, presses: true };
    return { group: isMine(i) && folding.includes(plain.group) ? 'today' : plain.group, words: say('phone.unread', { n }), presses: true };
  }

  const standings = $derived(incidents.map((incident) => ({ incident, ...standing(incident) })));
  const remaining = $derived(ended.map((task) => ({ task, ...standingOfTask(task, clock.now) })));
  const waitsForMe = (i: Shown): boolean => isAskedOf(i, who, clock.now) || (isMine(i) && Boolean(departmentNews(i)));
  const asked = $derived(incidents.filter(waitsForMe).map((i) => categoryWords(desk.county.category(i.category), i.category)));
</script>

<!-- Without a sound, but screen readers say it. -->
<p class="hidden" role="status">{asked.length ? say('village.new', { what: asked.join(say('village.and')) }) : ''}</p>
{#each groups as group (group)}
  {const rows = $derived(standings.filter((s) => s.group === group).sort((a, b) => (group === 'alarms' ? byUrgency : byDate)(a.incident, b.incident)))}
  {const left = $derived(remaining.filter((s) => s.group === group))}
  {const name = $derived(say(`phone.group.${group}`))}
  {const folds = $derived(folding.includes(group) && incidents.length + ended.length > few)}
  {#if rows.length + left.length}
    <section aria-label={name}>
      <h2 class={{ folds }}>
        {#if folds}
          <button type="button" class="plain" aria-expanded={Boolean(unfolded[group])} onclick={() => (unfolded[group] = !unfolded[group])}>
            {name} {rows.length + left.length}<svg viewBox="0 0 24 24" aria-hidden="true"><path d={unfolded[group] ? 'm6 15 6-6 6 6' : 'm6 9 6 6 6-6'} /></svg>
          </button>
        {:else}{name} {rows.length + left.length}{/if}
      </h2>
      {#if !folds || unfolded[group]}
        <ul class="card">
          {#each left as s (s.task.incident)}<IncidentRow {desk} of={s.task} task={s.task} standing={s} select={() => select(s.task.incident)} />{/each}
          {#each rows as s (s.incident.id)}<IncidentRow {desk} of={s.incident} incident={s.incident} task={taskOf(s.incident)} standing={s} select={() => select(s.incident.id)} />{/each}
        </ul>
      {/if}
      {#if group === 'asked'}<CutShort county={desk.county} />{/if}
    </section>
  {/if}
{/each}
{#if desk.feed.state !== 'up'}<p class="none quiet">{say('patrol.unknown')}</p>
{:else if incidents.length + ended.length === 0 && !warned && !isReviewer(who, desk.county.categories)}<p class="none quiet">{say(hearsNoAlarm(who, desk.county.categories) ? 'group.none' : 'patrol.none')}</p>{/if}

<style>
  h2 {
    padding: 4px 4px 6px;
    color: var(--quiet);
    font-size: inherit;
  }
  .folds {
    padding: 0;
  }
  button {
    display: flex;
    align-items: center;
    justify-content: space-between;
    width: 100%;
    padding: 0 14px 0 4px;
    color: inherit;
    font-weight: inherit;
  }
  svg {
    width: 22px;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
  }
  ul {
    margin-bottom: 10px;
  }
  .none {
    padding: 24px 0;
    text-align: center;
  }
</style>
