<script lang="ts">
  import type { Category } from '../lib/api/api';
  import { clock, timeOf } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import type { Item } from '../lib/outbox/item';
  import { droppedWords } from '../lib/outbox/dropped';
  import { categoryWords, whyWords } from '../words/phrases';
  import { say } from '../words/words.svelte';
  import Bar from './Bar.svelte';

  // Refused decisions and actions, referrals that were taken back, and alerts that lost a detail, each shown until it is dismissed.
  const { desk, again }: { desk: Desk; /** reopens the form of an item */ again?: (item: Item) => void } = $props();
  const refused = $derived(desk.outbox.items.filter((i) => i.state === 'refused' && !desk.notices.some((n) => n.id === i.event)));
  const incomplete = $derived(desk.outbox.items.filter((i) => i.dropped && droppedWords(i, [])));
  const categoryOf = (incident: string): Category | undefined =>
    desk.county.category(desk.county.incidents.get(incident)?.category ?? '');
  /** The incident's id in the path of an action. */
  const incidentOf = (path: string): string => path.split('/')[3] ?? '';
  function change(item: Item): void {
    again?.(item);
    desk.notices = desk.notices.filter((n) => n.id !== item.event);
    desk.outbox.forget(item.id);
  }

  const name = (id: string): string => desk.county.nameOf(id);
</script>

{#each desk.notices as n (n.id)}
  {const of = $derived(desk.outbox.items.find((i) => i.event === n.id))}
  <Bar kind="stale" role="alert">
    <span>
      {say('dispatch.lost', { why: whyWords({ code: n.code, detail: n.reason, missing: n.missing ?? [] }, categoryOf(n.incident)) })}
      {#if n.by}{say('dispatch.lost.by', { person: name(n.by), time: timeOf(n.at, clock.now) })}{/if}
    </span>
    {#if again && of}<button type="button" onclick={() => change(of)}>{say('desk.draft.again')}</button>{/if}
    <button type="button" onclick={() => desk.dismiss(n)}>{say('app.ok')}</button>
  </Bar>
{/each}
{#each desk.unreferred.filter((u) => !desk.county.incidents.has(u.id)) as u (u.id)}
  <Bar role="alert">
    <span>{say('undo.withdrawn', { what: categoryWords(desk.county.category(u.category), u.category) })}</span>
    <button type="button" onclick={() => (desk.unreferred = desk.unreferred.filter((o) => o !== u))}>{say('app.ok')}</button>
  </Bar>
{/each}
{#each incomplete as i (i.id)}
  <Bar>
    <span>{droppedWords(i, [])}</span>
    <button type="button" onclick={() => delete i.dropped}>{say('app.ok')}</button>
  </Bar>
{/each}
{#each refused as i (i.id)}
  {const lost = $derived(i.problem?.lost)}
  <Bar kind="stale" role="alert">
    <span>
      {say('kept.refused', { why: whyWords(i.problem, categoryOf(incidentOf(i.path))) })}
      {#if lost?.by}{say('dispatch.lost.by', { person: name(lost.by), time: timeOf(lost.at, clock.now) })}{/if}
    </span>
    {#if again}<button type="button" onclick={() => change(i)}>{say('desk.draft.again')}</button>{/if}
    <button type="button" onclick={() => desk.outbox.forget(i.id)}>{say('app.ok')}</button>
  </Bar>
{/each}
