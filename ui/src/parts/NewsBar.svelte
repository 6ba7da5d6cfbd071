<script lang="ts">
  import { untrack } from 'svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { whereWords } from '../lib/desk/where';
  import { attentionOf } from '../lib/talk/channel.svelte';
  import { byNews, latestWords, NewsTones, withNews } from '../lib/talk/news';
  import { clock } from '../lib/time/clock.svelte';
  import { categoryWords } from '../words/phrases';
  import { textWords } from '../words/texts';
  import { say } from '../words/words.svelte';
  import Bar from './Bar.svelte';
  import DrillMark from './DrillMark.svelte';

  // Sounds for what a reporter has added to his alarm, and shows the gravest incident's newest words until that is opened.
  const { desk, opened, show }: { desk: Desk; opened: string | undefined; show: (id: string) => void } = $props();

  const tones = new NewsTones();
  const attention = $derived(attentionOf(desk));
  const all = $derived(withNews(desk.county.incidents.values(), desk.session.person?.id, desk.page === 'dispatch'));
  const unread = $derived(all.filter((i) => attention.unread(i.news ?? []).length).sort(byNews));
  const first = $derived(unread[0]);
  const newest = $derived(latestWords(first));

  // While the browser allows no sound, as just after a reload, the tone waits.
  $effect(() => {
    void clock.now;
    if (unread.length && !desk.sound.locked && tones.due(unread, attention, performance.now())) desk.sound.play('sighted');
  });

  // What comes while the incident is open stays in the bar: the reader may have scrolled past its place.
  $effect(() => {
    if (opened) untrack(() => read(opened));
  });

  function read(id: string): void {
    attention.markRead(desk.county.incidents.get(id)?.news ?? []);
  }

  function open(id: string): void {
    read(id);
    show(id);
  }
</script>

{#if first && newest}
  <Bar kind="order" role="alert">
    <button type="button" class="plain" onclick={() => open(first.id)}>
      <span class="quiet">
        {#if first.drill}<DrillMark />{/if}
        {say('news.title')} · {categoryWords(desk.county.category(first.category), first.category)} · {whereWords(desk, first.place)}
        {#if unread.length > 1}· {say('news.others', { n: unread.length - 1 })}{/if} ›
      </span>
      <!-- Others may see a phone's screen. Without an alarm, sealed words wait until the incident is opened, which is recorded. -->
      {#if !first.sealed || (desk.page === 'dispatch' && first.alarm.open)}<span>{textWords(newest)}</span>{/if}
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
  span {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  .quiet {
    font-weight: 400;
  }
</style>
