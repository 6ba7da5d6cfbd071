<script lang="ts" module>
  import { has, policeRoles } from '../../lib/session/session.svelte';
  import { eventsOf, onItsWay, waiting } from '../../lib/talk/endrequests';
  import type { Task } from './task.svelte';

  const ownFinds = ({ incident: i, me }: Task) => (i.end_requests ?? []).filter((q) => q.field && (!q.by || q.by === me));

  /** "Found" is a button for the leader and the police. Volunteers say it in QuickClue. */
  export const findsByButton = ({ desk, incident: i, leads }: Task): boolean =>
    Boolean(i.chase && i.may?.includes('found_reported')) && (leads || has(desk.session.person, policeRoles));

  export const hasSaidFound = (task: Task): boolean => waiting(ownFinds(task)).length > 0 || Boolean(onItsWay(task.desk.outbox.items, task.incident.id, 'found_reported'));
</script>

<script lang="ts">
  import SentMark from '../../parts/SentMark.svelte';
  import { say } from '../../words/words.svelte';

  // What has become of this person's word that the missing person is found.
  const { task }: { task: Task } = $props();

  const { desk, incident: i } = $derived(task);
  const own = $derived(ownFinds(task));
  const open = $derived(waiting(own));
  const unsent = $derived(onItsWay(desk.outbox.items, i.id, open.length ? 'end_withdrawn' : 'found_reported'));
</script>

{#if unsent}
  <p role="status">{say(open.length ? 'ending.undo' : 'kiosk.found')} <SentMark item={unsent} /></p>
{:else if open.length}
  <p role="status">
    {say('ending.said.own')}
    {#if i.may?.includes('end_withdrawn')}<button type="button" onclick={() => void desk.do(i.id, { kind: 'end_withdrawn', requests: eventsOf(open) })}>{say('ending.undo')}</button>{/if}
  </p>
{:else if own.length}<p role="status">{say('ending.declined.found')}</p>{/if}

<style>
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
