<script lang="ts">
  import type { DueView, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { whereParts } from '../../lib/desk/where';
  import CategoryIcon from '../../parts/CategoryIcon.svelte';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import { categoryWords, codedWords } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';
  import { happened } from './happened';
  import type { Standing } from './rows';
  import { isSmall } from './small';

  // Two lines: what happened, then where and how it stands. An alarm is named by its category, anything else by the reporter's words.
  const { desk, of, incident: i, task, standing, select }: {
    desk: Desk;
    of: Pick<Shown, 'category' | 'grade' | 'place'>;
    /** Absent: only a task remains of it. */
    incident?: Shown;
    task: DueView | undefined;
    standing: Standing;
    select: () => void;
  } = $props();

  const category = $derived(desk.county.category(of.category));
  const name = $derived(categoryWords(category, of.category));
  const what = $derived(i ? happened(i, category) : '');
  const alarm = $derived(standing.group === 'alarms');
  /** The step that is due today, or all that is left to do. */
  const step = $derived.by(() => {
    if (task?.step && standing.group === 'today') return codedWords(category?.steps, task.step);
    return task && !i ? sayName('task', task.task) : '';
  });
  const where = $derived(whereParts(desk, of.place).slice(0, alarm ? 2 : 1).join(' · '));
</script>

<li>
  <button type="button" class="plain" onclick={select}>
    <span class={['icon', { quiet: !alarm }]}>{#if alarm}<GradeMark grade={of.grade} />{:else}<CategoryIcon id={of.category} />{/if}</span>
    <span class="lines">
      <span class="cut">
        {#if i?.drill}<DrillMark />{/if}
        {#if i?.unconfirmed && !isSmall(i, category)}<b class="presses">{say('unconfirmed')}</b>{/if}
        <b class={{ hidden: what && !alarm }}>{name}</b>
        <DeviceMark of={i} {category} />
        {#if alarm}{what}{:else}<b>{[what, step].filter(Boolean).join(' · ')}</b>{/if}
      </span>
      <span class="second quiet">
        <span class="where cut">{where}</span>
        <span class={['cut', { presses: standing.presses }]}>{standing.words}</span>
      </span>
      {#if i?.held?.alarm}<span class="presses">{say('held.tag')}</span>{/if}
    </span>
  </button>
</li>

<style>
  li:not(:first-child) {
    border-top: 1px solid var(--line);
  }
  button {
    display: flex;
    align-items: center;
    gap: 12px;
    width: 100%;
    min-height: 72px;
    padding: 6px var(--side);
    color: inherit;
    font-weight: 400;
    line-height: 1.4;
    text-align: left;
  }
  .icon {
    display: flex;
  }
  .icon.quiet {
    font-size: 12px;
  }
  .lines {
    position: relative;
    flex: 1;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  b {
    font-size: 18px;
  }
  .second {
    display: flex;
    gap: 8px;
  }
  .cut {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .where {
    flex: 1 0 3em;
  }
  .presses {
    color: var(--g2);
    font-weight: 700;
  }
  @media (max-width: 340px) {
    button {
      gap: 8px;
      min-height: 62px;
    }
  }
</style>
