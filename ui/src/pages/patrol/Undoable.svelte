<script lang="ts">
  import { untrack } from 'svelte';
  import type { Shown } from '../../lib/api/api';
  import { device, readJSON, writeJSON } from '../../lib/browser/storage';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isSlip } from '../../lib/desk/undo';
  import { sentTo } from '../../lib/duty/ownactions';

  // A new page gets no frames of closed incidents. This remembers in which ones the person may still take something back, and
  // requests them. It shows nothing.
  const { desk }: { desk: Desk } = $props();

  /** In ms. */
  const takenBackWithin = 24 * 3_600_000;

  const key = $derived(`hive.undoable.${desk.session.person?.id}`);
  const stored = (): [id: string, until: number][] => Object.entries(readJSON<Record<string, number>>(device, key, {})).filter(([, until]) => until > Date.now());
  /** The station records a request for a sealed incident as a reading. */
  const sealed = (i: Shown): boolean => Boolean(i.sealed || desk.county.category(i.category)?.sealed);
  const undoable = (i: Shown): boolean => Boolean(i.undo?.length) || sentTo(desk, i.id, ['feedback', 'replied']).some(isSlip);
  const ids = $derived([...desk.county.incidents.values()].filter((i) => undoable(i) && !sealed(i)).map((i) => i.id).join());

  $effect(() => {
    const fresh = ids ? ids.split(',').map((id) => [id, Date.now() + takenBackWithin]) : [];
    const all = [...stored(), ...fresh];
    if (all.length) writeJSON(device, key, Object.fromEntries(all));
    else device.drop(key);
  });

  $effect(() => {
    if (desk.feed.state !== 'up') return;
    for (const [id] of stored()) {
      if (!untrack(() => desk.county.incidents.has(id))) void desk.county.loadIncident(desk.client, id).catch(() => undefined);
    }
  });
</script>
