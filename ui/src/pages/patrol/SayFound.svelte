<script lang="ts" module>
  import { has, policeRoles } from '../../lib/session/session.svelte';
  import { eventsOf, finderWords, findsOf, onItsWay, waiting } from '../../lib/talk/endrequests';
  import type { Task } from './task.svelte';

  const ownFinds = ({ incident: i, me }: Task) => (i.end_requests ?? []).filter((q) => q.field && (!q.by || q.by === me));

  /** "Found" is a button for the leader and the police. Volunteers say it in QuickClue. */
  export const findsByButton = ({ desk, incident: i, leads }: Task): boolean =>
    Boolean(i.chase && i.may?.includes('found_reported')) && (leads || has(desk.session.person, policeRoles));

  export const hasSaidFound = (task: Task): boolean => waiting(ownFinds(task)).length > 0 || Boolean(onItsWay(task.desk.outbox.items, task.incident.id, 'found_reported'));
</script>

<script lang="ts">
  import CallLink from '../../parts/CallLink.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import { exactWords } from '../../words/spot';
  import { say } from '../../words/words.svelte';

  // Who says that the missing person is found, and where, for the leader and the police; and what has become of one's own word.
  const { task }: { task: Task } = $props();

  const { desk, incident: i, me } = $derived(task);
  /** Each person's latest. */
  const others = $derived(new Map(findsOf(i).flatMap((q) => (q.by && q.by !== me ? [[q.by, q]] : []))));
  const own = $derived(ownFinds(task));
  const open = $derived(waiting(own));
  const unsent = $derived(onItsWay(desk.outbox.items, i.id, open.length ? 'end_withdrawn' : 'found_reported'));
</script>

{#each others as [by, q] (by)}
  {const place = $derived(i.team?.channel?.find((m) => m.event === q.clue)?.place)}
  {const sector = $derived(i.team?.sectors?.find((s) => !s.searched && s.searchers?.includes(by)))}
  {const number = $derived(desk.county.person(by)?.phone)}
  <section role="alert">
    <strong>{finderWords(desk.county, i, q)}</strong>
    <span>{[place && exactWords(place, desk.county), sector && say('team.does.searches', { name: sector.name }), say('ending.unconfirmed')].filter(Boolean).join(' · ')}</span>
    {#if number}<CallLink {number} label="desk.responder.call" />{/if}
  </section>
{/each}
{#if unsent}
  <p role="status">{say(open.length ? 'ending.undo' : 'kiosk.found')} <SentMark item={unsent} /></p>
{:else if open.length}
  <p role="status">
    {say('ending.said.own')}
    {#if i.may?.includes('end_withdrawn')}<button type="button" onclick={() => void desk.do(i.id, { kind: 'end_withdrawn', requests: eventsOf(open) })}>{say('ending.undo')}</button>{/if}
  </p>
{:else if own.length}<p role="status">{say('ending.declined.found')}</p>{/if}

<style>
  section {
    display: grid;
    padding: 8px 14px;
    border-radius: 18px;
    background: var(--honey-soft);
    box-shadow: inset 0 0 0 1.5px var(--honey);
  }
  strong {
    font-size: 21px;
  }
  p {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    font-weight: 700;
  }
  button {
    flex: none;
  }
</style>
