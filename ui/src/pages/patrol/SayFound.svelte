<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { eventsOf, onItsWay, waiting } from '../../lib/talk/endrequests';
  import { has, policeRoles } from '../../lib/session/session.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import { leads } from '../../team/lead';
  import { say } from '../../words/words.svelte';

  // "Found" for the leader and the police, and what has become of anybody's own find. Volunteers say it in QuickClue.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const own = $derived((i.end_requests ?? []).filter((q) => q.field && (!q.by || q.by === desk.session.person?.id)));
  const open = $derived(waiting(own));
  const unsent = $derived(onItsWay(desk.outbox.items, i.id, open.length ? 'end_withdrawn' : 'found_reported'));
  const offered = $derived(i.may?.includes('found_reported') && (leads(desk, i) || has(desk.session.person, policeRoles)));
  let asking = $state(false);

  function send(): void {
    asking = false;
    void desk.do(i.id, { kind: 'found_reported' });
  }
</script>

{#if unsent}
  <p role="status">{say(open.length ? 'ending.undo' : 'kiosk.found')} <SentMark item={unsent} /></p>
{:else if open.length}
  <p role="status">
    {say('ending.said.own')}
    {#if i.may?.includes('end_withdrawn')}<button type="button" onclick={() => void desk.do(i.id, { kind: 'end_withdrawn', requests: eventsOf(open) })}>{say('ending.undo')}</button>{/if}
  </p>
{:else}
  {#if own.length}<p role="status">{say('ending.declined.found')}</p>{/if}
  {#if offered}<button type="button" onclick={() => (asking = true)}>{say('kiosk.found')}</button>{/if}
{/if}
{#if asking}
  <Dialog title={say('ending.ask.found')} close={() => (asking = false)}>
    <button type="button" class="act" data-first onclick={send}>{say('ending.yes.found')}</button>
    <button type="button" onclick={() => (asking = false)}>{say('app.back')}</button>
  </Dialog>
{/if}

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
