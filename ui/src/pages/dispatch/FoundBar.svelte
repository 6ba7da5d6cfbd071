<script lang="ts">
  import { untrack } from 'svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { realFirst } from '../../lib/incident/drills';
  import { ringingFinds } from '../../lib/talk/endrequests';
  import { attentionOf } from '../../lib/talk/channel.svelte';
  import Bar from '../../parts/Bar.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import { foundWords, titleWords } from './titles';

  // Names the find for which the desk rings. Opening its incident stops the tone.
  const { desk, opened, show }: { desk: Desk; opened: string | undefined; show: (id: string) => void } = $props();

  const attention = $derived(attentionOf(desk));
  const first = $derived([...desk.county.incidents.values()].filter((i) => attention.unread(ringingFinds(i)).length).sort(realFirst)[0]);

  const read = (id: string): void => attention.markRead(desk.county.incidents.get(id)?.end_requests ?? []);

  // A find that comes while its incident is open rings too: the dispatcher may be looking elsewhere.
  $effect(() => {
    if (opened) untrack(() => read(opened));
  });

  function open(id: string): void {
    read(id);
    show(id);
  }
</script>

{#if first}
  <Bar role="alert">
    <button type="button" class="act" onclick={() => open(first.id)}>{#if first.drill}<DrillMark />{/if}{foundWords(desk, first)} · {titleWords(desk, first)} ›</button>
  </Bar>
{/if}
