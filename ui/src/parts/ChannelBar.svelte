<script lang="ts">
  import type { Message, Shown } from '../lib/api/api';
  import { lastOf } from '../lib/browser/last';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { attentionOf, meantFor, understood } from '../lib/talk/channel.svelte';
  import { isFind } from '../lib/talk/endrequests';
  import { speakerWords } from '../words/channel';
  import { categoryWords } from '../words/phrases';
  import { exactWords } from '../words/spot';
  import { textWords } from '../words/texts';
  import { say } from '../words/words.svelte';
  import Bar from './Bar.svelte';
  import Voice from './Voice.svelte';

  // Sounds once for new messages in the channels of this person's alarms. It shows the latest order whole until it is confirmed,
  // and the newest of the other messages until their list was on the screen.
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

  const about = (i: Shown): string => (i.id === opened ? '' : `${categoryWords(desk.county.category(i.category), i.category)} · `);
  const said = (m: Message): string => (m.words ? textWords(m.words) : m.place ? exactWords(m.place, desk.county) : say('channel.voice'));
  const confirms = (i: Shown): boolean => i.team?.leader?.person !== me && Boolean(i.may?.includes('reported_back'));

  function open(id: string): void {
    attention.wanted = id;
    show(desk, id);
  }

  function confirm(i: Shown, orders: Message[]): void {
    if (confirms(i)) void desk.do(i.id, { kind: 'reported_back', words: understood });
    attention.markRead(orders);
  }
</script>

{#snippet voice(m: Message)}
  {#if m.voice}<div class="whole">{#key m.voice}<Voice photos={desk.photos} hash={m.voice} />{/key}</div>{/if}
{/snippet}

{#each channels as { i, messages } (i.id)}
  {const unread = $derived(attention.unread(messages))}
  {const orders = $derived(unread.filter((m) => m.kind === 'announced'))}
  {const rest = $derived(unread.filter((m) => m.kind !== 'announced'))}
  {const order = $derived(lastOf(orders))}
  {const m = $derived(lastOf(rest))}
  {#if order}
    <Bar kind="order" rank="order" label={say('channel.by.announced', { who: speakerWords(order, me) })}>
      <button type="button" class="plain opens quiet" onclick={() => open(i.id)}>
        {about(i)}{speakerWords(order, me)}{#if orders.length > 1}&nbsp;· {say('channel.unread', { n: orders.length })}{/if}&nbsp;›
      </button>
      <strong class="whole">{said(order)}</strong>
      {@render voice(order)}
      <button type="button" onclick={() => confirm(i, orders)}>{say(confirms(i) ? 'channel.understood' : 'app.ok')}</button>
    </Bar>
  {/if}
  {#if m}
    <Bar kind={m.kind === 'clue' ? 'order' : 'plain'} role={m.kind === 'clue' ? 'alert' : 'status'}>
      <button type="button" class="plain opens" onclick={() => open(i.id)}>
        <span class="quiet">
          {about(i)}{say(isFind(i, m.event) ? 'ending.said.by' : `channel.by.${m.kind}`, { who: speakerWords(m, me) })}
          {#if m.place && m.words}· {exactWords(m.place, desk.county)}{/if}
          {#if rest.length > 1}· {say('channel.unread', { n: rest.length })}{/if} ›
        </span>
        <span><b>{said(m)}</b></span>
      </button>
      {@render voice(m)}
    </Bar>
  {/if}
{/each}

<style>
  button.plain.opens {
    flex: 1 1 4em;
    padding: 0;
    font-weight: 400;
    text-align: left;
  }
  strong {
    font-size: 1.12em;
  }
  b {
    color: var(--ink);
  }
  span {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
