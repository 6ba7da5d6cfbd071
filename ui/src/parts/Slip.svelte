<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { isTakingBack, mayTakeBack, takeBack, unsentSlip } from '../lib/desk/undo';
  import { incidentOf, type Item } from '../lib/outbox/item';
  import { codeWords } from '../words/phrases';
  import { roleName } from '../words/roles.svelte';
  import { say } from '../words/words.svelte';
  import Undo from './Undo.svelte';
  import UndoButton from './UndoButton.svelte';

  // What this person did last, with 按错了, whether it is still on this device or a station has it.
  const { desk, incident, report, dropped, inRing }: {
    desk: Desk;
    incident?: Shown;
    /** Instead of an incident: what was just reported from this phone. */
    report?: Item;
    /** The report was dropped before it left. */
    dropped?: () => void;
    /** As of Undo. */
    inRing?: number | undefined;
  } = $props();

  const id = $derived(incident?.id ?? report?.incident ?? incidentOf(report?.id ?? ''));
  const i = $derived(incident ?? desk.county.incidents.get(id));
  const unsent = $derived(unsentSlip(desk, id));

  function what({ body }: Item): string {
    if (!('kind' in body)) return say('phone.report');
    if (body.kind === 'referred') return say('kind.referred', { department: roleName(body.department) });
    if (body.kind === 'assigned') return say('dispatch.assign');
    if (body.kind === 'replied') return say('refer.answer');
    if (body.kind === 'returned') return say('work.unfixed');
    if (body.kind !== 'feedback') return say('desk.end.button');
    const category = i?.category ?? (report && !('kind' in report.body) ? report.body.category : '');
    return codeWords(desk.county.category(category), body.done ?? '');
  }

  function undo(item: Item): void {
    takeBack(desk, id, item);
    if (item === report && !item.left) dropped?.();
  }
</script>

<div>
  {#if isTakingBack(desk, id)}<p role="status">{say('undo.unsent')}</p>
  {:else if unsent}
    <p>
      <span role="status">{say('work.slip.unsent', { what: what(unsent) })}</span>
      {#if mayTakeBack(desk, unsent)}<UndoButton undo={() => undo(unsent)} />{/if}
    </p>
  {:else if i}<Undo {desk} incident={i} {inRing} />{/if}
</div>

<style>
  div {
    flex: none;
  }
  p {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    min-height: 44px;
    line-height: 1.25;
  }
</style>
