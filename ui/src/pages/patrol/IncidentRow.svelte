<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { unread } from '../../lib/talk/conversation.svelte';
  import { isCommitted, participationOf, referredToMe } from '../../lib/incident/participation';
  import { seenIn, unseen } from '../../lib/talk/thread.svelte';
  import { departmentNews, isAskedOf } from '../../lib/incident/village';
  import Age from '../../parts/Age.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import Recorded from '../../parts/Recorded.svelte';
  import { dueWords } from '../../words/outcomes';
  import { categoryWords } from '../../words/phrases';
  import { askedWords } from '../../words/village';
  import { say, sayName } from '../../words/words.svelte';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import { happened } from './happened';
  import { isSmall } from './small';
  import { whereWords } from '../../lib/desk/where';

  const { desk, incident: i, select }: { desk: Desk; incident: Shown; select: () => void } = $props();
  const seen = $derived(seenIn(i, desk.session.person?.id));
  const fresh = $derived(unseen(i, desk.session.person?.id, desk.county, seen));
  const letters = $derived(unread(i, desk.session.person?.id ?? ''));
  const part = $derived(participationOf(i, desk.session.person?.id));
  const what = $derived(happened(i, desk.county.category(i.category)));
  const asked = $derived(isAskedOf(i, desk.session.person, clock.now));
  const news = $derived(isCommitted(part) ? departmentNews(i) : undefined);
  const small = $derived(isSmall(i, desk.county.category(i.category)));
  const referred = $derived(referredToMe(i));
</script>

<button type="button" class="tile" onclick={select}>
  <span class="head">
    <GradeMark grade={i.grade} />
    <strong>{categoryWords(desk.county.category(i.category), i.category)}</strong>
    {#if i.drill}<DrillMark />{/if}
    <DeviceMark of={i} category={desk.county.category(i.category)} />
    {#if i.held?.alarm}<span class="tag strong">{say('held.tag')}</span>{/if}
    {#if i.unconfirmed && !small}<span class="tag strong">{say('unconfirmed')}</span>{/if}
    {#if part.assigned}<span class="tag strong">{say('dispatch.assigned')}</span>{/if}
    {#if asked}<span class="tag strong">{say(i.mine?.street ? 'streets.yours' : 'village.yours')}</span>{/if}
    {#if news}<span class="tag strong">{say(news === 'answered' ? 'work.answered.tag' : 'work.returned.tag')}</span>
    {:else if referred?.step}<span class="tag">{say(`refer.step.${referred.step}`)}</span>
    {:else if part.step}<span class="tag">{sayName('stepped', part.step)}</span>
    {:else if i.alarm?.open}<span class="tag strong">{say('patrol.unanswered')}</span>{/if}
  </span>
  {#if what}<span class="what">{what}</span>{/if}
  <span class="turn">{whereWords(desk, i.place)}</span>
  {#if i.offered && !i.coming && !i.claimed}<span class="turn">{askedWords(i, clock.now)}</span>
  {:else if small && i.offered && i.coming && !isCommitted(part) && !i.mediator_asked}<span class="turn">{say('village.taken')}</span>{/if}
  {#if letters}<span class="turn strong">{say('talk.new.reporter', { n: letters })}</span>{/if}
  {#if i.mediator_asked}<span class="turn">{say(asked ? 'work.mediator.wanted' : 'work.mediator.tag')}</span>{/if}
  {#if referred?.due}<strong class="turn">{dueWords(referred, clock.now)}</strong>{/if}
  <span class="foot"><Age at={i.raised_at} /> {#if !referred && !small && (i.wanted || i.coming)}<span>{say('dispatch.coming', { n: i.coming ?? 0, wanted: i.wanted ?? 0 })}</span>{/if} {#if fresh}<strong>{say('thread.new', { n: fresh })}</strong>{/if} <Recorded provisional={i.provisional} /></span>
</button>

<style>
  button {
    display: block;
    width: 100%;
    margin-bottom: 8px;
    padding: 10px 12px;
    text-align: left;
  }
  .head,
  .foot {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 10px;
  }
  .foot {
    font-size: 14px;
  }
  .what {
    display: -webkit-box;
    overflow: hidden;
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  .turn {
    display: block;
    font-size: 15px;
  }
  .tag {
    padding: 0 8px;
    border: 1px solid currentColor;
    border-radius: 999px;
    font-size: 13px;
  }
  .strong {
    color: var(--g2);
    font-weight: 700;
  }
</style>
