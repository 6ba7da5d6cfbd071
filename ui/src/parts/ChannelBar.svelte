<script lang="ts">
  import { attentionOf, meantFor } from '../lib/talk/channel.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import Bar from './Bar.svelte';
  import Voice from './Voice.svelte';
  import { speakerWords } from '../words/channel';
  import { categoryWords } from '../words/phrases';
  import { exactWords } from '../words/spot';
  import { textWords } from '../words/texts';
  import { say } from '../words/words.svelte';

  // Sounds once for new messages in the channels of this person's alarms, and shows the newest until its channel was on the screen.
  const { desk, opened, show }: { desk: Desk; opened: string | undefined; show: (who: Desk, id: string) => void } = $props();

  const attention = $derived(attentionOf(desk));
  const me = $derived(desk.session.person?.id);
  const channels = $derived([...desk.county.incidents.values()].filter((i) => i.team && i.alarm.open).map((i) => ({ i, messages: meantFor(i, me, desk.page === 'dispatch') })));

  // While the browser allows no sound, as just after a reload, the tone waits.
  $effect(() => {
    const tone = desk.sound.locked ? undefined : attention.toneFor(channels.flatMap((c) => c.messages));
    // A chime is left out just after another one, which must not happen to a sighting.
    if (tone === 'sighted') desk.sound.play(tone);
    else if (tone) desk.sound.chime(tone);
  });

  function open(id: string): void {
    attention.wanted = id;
    show(desk, id);
  }
</script>

{#each channels as { i, messages } (i.id)}
  {@const unread = attention.unread(messages)}
  {@const m = unread[unread.length - 1]}
  {#if m}
    <Bar role={m.kind === 'clue' ? 'alert' : 'status'}>
      <button type="button" class:act={m.kind !== 'reported_back'} onclick={() => open(i.id)}>
        <small>
          {#if i.id !== opened}{categoryWords(desk.county.category(i.category), i.category)} ·{/if}
          {say(`channel.by.${m.kind}`, { who: speakerWords(m, me) })}
          {#if m.place && m.words}· {exactWords(m.place, desk.county)}{/if}
          {#if unread.length > 1}· {say('channel.unread', { n: unread.length })}{/if} ›
        </small>
        <span>{m.words ? textWords(m.words) : m.place ? exactWords(m.place, desk.county) : say('channel.voice')}</span>
      </button>
      {#if m.voice}{#key m.voice}<Voice photos={desk.photos} hash={m.voice} />{/key}{/if}
    </Bar>
  {/if}
{/each}

<style>
  button {
    flex: 1 1 150px;
    min-width: 0;
    padding: 6px 12px;
    text-align: left;
  }
  small,
  span {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  small {
    font-weight: 400;
  }
</style>
