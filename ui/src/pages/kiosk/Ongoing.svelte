<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Bar from '../../parts/Bar.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import { say } from '../../words/words.svelte';
  import { endedWords, ongoing } from './ongoing';
  import type { Visit } from './visit.svelte';

  // The bars for this kiosk's calls and the alarms nearby, and for an alarm's end. One alone opens at once; several open their list.
  const { desk, visit }: { desk: Desk; visit: Visit } = $props();

  /** How long the end of an alarm is shown, in ms. */
  const thanked = 10 * 60_000;

  const [first, ...others] = $derived(visit.front.at === 'ongoing' ? [] : ongoing(desk, visit));
  const ended = $derived(desk.alarms.ended.find((e) => endedWords(desk, visit, e)));
  /** Beside a receipt or an alarm, the end of another incident would be read as that one's. */
  const thanks = $derived(['call', 'found', 'alarm'].includes(visit.front.at) ? undefined : ended);

  $effect(() => {
    if (!ended) return;
    const over = ended;
    const timer = setTimeout(() => desk.alarms.dismissEnded(over), thanked);
    return () => clearTimeout(timer);
  });
</script>

{#if first}
  <Bar kind={first.alarm ? 'urgent' : 'order'} rank={first.sounds ? 'news' : 'nearby'}>
    <button type="button" class="plain" onclick={() => visit.go(others.length ? { at: 'ongoing' } : first.to)}>
      {#if first.alarm?.drill}<DrillMark />{/if}
      {#if first.alarm}<GradeMark grade={first.alarm.grade} />{/if}
      <span class="what"><strong>{first.title}</strong> {others.length ? say(others.every((e) => e.alarm) ? 'kiosk.others.nearby' : 'kiosk.others', { n: others.length }) : first.state}</span>
      ›
    </button>
  </Bar>
{/if}
{#if thanks}
  <Bar rank="note">
    <button type="button" class="plain" onclick={() => desk.alarms.dismissEnded(thanks)}>
      <span class="what"><strong class="fine">{say(thanks.kind === 'police' || thanks.kind === 'gone' ? `phone.end.${thanks.kind}` : 'kiosk.ended')}</strong> {endedWords(desk, visit, thanks)} · {say('kiosk.ended.thanks')}</span>
      ✕
    </button>
  </Bar>
{/if}

<style>
  button.plain {
    flex: 1 1 0;
    display: flex;
    align-items: center;
    gap: 10px;
    min-width: 0;
    color: var(--ink);
    font-weight: 400;
    text-align: left;
  }
  button :global(svg) {
    width: 1.2em;
    height: 1.2em;
  }
  .what {
    flex: 1;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .fine {
    color: var(--fine);
  }
</style>
