<script lang="ts">
  import type { Ended } from '../../lib/duty/alarms.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { endOf } from './ends';

  // Tells a participant that an alarm, or their part in it, has ended, and why.
  const given: { desk: Desk; ended: Ended; read: (incident: string) => void; show: (who: Desk, id: string) => void } = $props();

  // Closing the card removes its data while it is still mounted, so it keeps the initial values.
  // svelte-ignore state_referenced_locally
  const { desk, ended, read, show } = given;
  const incident = $derived(desk.county.incidents.get(ended.incident));
  const name = $derived(incident ? categoryWords(desk.county.category(incident.category), incident.category) : '');
  const end = $derived(endOf(ended.kind));
  const into = ended.into;
  const close = (): void => read(ended.incident);
  /** The person's check-in timer outlasts the alarm. */
  const timer = $derived(into ? undefined : desk.checkIns.timers.find((t) => t.incident === ended.incident && (t.state === 'running' || t.state === 'called')));

  function endTimer(): void {
    if (timer) desk.checkIns.checkIn(timer.holder, 0);
    close();
  }

  function showMerged(id: string): void {
    close();
    show(desk, id);
  }
</script>

<Dialog title={end.title} {close}>
  <p>{#if incident?.drill}<DrillMark />{/if} <strong>{name}</strong></p>
  <p>{end.words}</p>
  {#if timer}<p><strong>{say(timer.state === 'called' ? 'checkin.called' : 'checkin.goes_on')}</strong></p>{/if}
  {#if into}<button type="button" class="act" data-first onclick={() => showMerged(into)}>{say('phone.end.merged.show')}</button>
  {:else}<button type="button" class="act" data-first onclick={close}>{say('app.ok')}</button>{/if}
  {#if timer}<button type="button" onclick={endTimer}>{say('checkin.fine.end')}</button>{/if}
</Dialog>

<style>
  p {
    margin-bottom: 12px;
    font-size: 19px;
  }
  button {
    width: 100%;
    min-height: 60px;
    font-size: 21px;
  }
  button + button {
    margin-top: 10px;
  }
</style>
