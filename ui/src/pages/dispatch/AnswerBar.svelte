<script lang="ts">
  import { untrack } from 'svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isSounding } from '../../lib/desk/tones.svelte';
  import { attentionOf } from '../../lib/talk/channel.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import Bar from '../../parts/Bar.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { answersToHear, stepWords } from './conclusions';
  import { inOrder } from './queue';
  import { whereWords } from './titles';

  // Sounds once for each answer that changes an incident or waits for the desk, and names one until it is opened: first those that wait.
  const { desk, opened, show }: { desk: Desk; opened: string | undefined; show: (id: string) => void } = $props();

  const attention = $derived(attentionOf(desk));
  const all = $derived([...desk.county.incidents.values()].flatMap((i) => answersToHear(i, clock.now)));
  const others = $derived(all.filter((a) => a.by !== desk.session.person?.id));
  const unread = $derived(attention.unread(others).sort((a, b) => Number(!a.open) - Number(!b.open) || inOrder(a.incident, b.incident)));
  // The pane of the open incident has its step already.
  const listed = $derived(unread.filter((a) => !a.open || a.incident.id !== opened));
  const first = $derived(listed[0]);
  const more = $derived(new Set(listed.map((a) => a.incident.id)).size - 1);

  // While the browser allows no sound, as just after a reload, the tone waits.
  $effect(() => {
    if (desk.sound.locked) return;
    const fresh = attention.toSound(unread);
    if (untrack(() => fresh.some((a) => !isSounding(desk, a.incident.id)))) desk.sound.play('sighted');
  });

  $effect(() => {
    if (opened) untrack(() => read(opened));
  });

  const read = (id: string): void => attention.markRead(all.filter((a) => a.incident.id === id));

  function open(id: string): void {
    read(id);
    show(id);
  }
</script>

{#if first}
  {const i = $derived(first.incident)}
  <Bar kind="order" role="alert">
    <button type="button" class="plain" onclick={() => open(i.id)}>
      {#if i.drill}<DrillMark />{/if}
      {first.open ? stepWords(first.open, desk.county) : say('kind.concluded')} · {say(`grade.${i.grade}`)} {categoryWords(desk.county.category(i.category), i.category)} · {whereWords(desk, i)}
      {#if more}· {say('news.others', { n: more })}{/if} ›
    </button>
  </Bar>
{/if}

<style>
  button[type].plain {
    flex: 1;
    padding: 0;
    color: inherit;
    text-align: left;
  }
</style>
