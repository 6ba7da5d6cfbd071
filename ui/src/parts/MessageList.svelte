<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { Conversation, Shown } from '../lib/api/api';
  import { lastOf } from '../lib/browser/last';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { Reader } from '../lib/desk/reader.svelte';
  import { isAhead, isListed, sentTo } from '../lib/duty/ownactions';
  import { sorted, understood } from '../lib/talk/channel.svelte';
  import { outgoing, type Outgoing } from '../lib/talk/conversation.svelte';
  import { markMessagesRead, messagesOf } from '../lib/talk/messages';
  import { saidEarlier } from '../lib/talk/thread.svelte';
  import { letterFacts } from '../words/conversation';
  import { say } from '../words/words.svelte';
  import EarlierButton from './EarlierButton.svelte';
  import MessageRow from './MessageRow.svelte';
  import SentMark from './SentMark.svelte';

  // The messages of an incident, and those that are still on their way. It keeps to the newest unless somebody reads older ones.
  const { desk, incident: i, children }: { desk: Desk; incident: Shown; /** stands after the last message */ children: Snippet } = $props();

  /** How many messages are shown without a touch. Photos and recordings are downloaded when they are shown. */
  const [atLeast, atMost] = [10, 40];
  /** Nearer to the end than so many px counts as being there. */
  const slack = 8;

  const reader = new Reader(() => desk, () => i);
  const all = $derived(messagesOf(desk, i, reader.shown));
  /** Older messages are folded. Those that arrive later push none out of sight. */
  let since = $state(untrack(() => (all.length > atMost ? Date.parse(all[all.length - atMost]?.at ?? '') : 0)));
  const entries = $derived(all.filter((m) => m.provisional || Date.parse(m.at) >= since));
  const hasMore = $derived(saidEarlier(i, reader.shown));
  const { announced, unreadable } = $derived(sorted(i.team?.channel));

  const waiting = $derived.by(() => {
    const sent = sentTo(desk, i.id, ['note', 'announced', 'reported_back']);
    // The answer in one touch is counted, and never listed.
    const awaitsFrame = (item: (typeof sent)[number]): boolean => item.body.words !== understood && !all.some((m) => m.event === item.event) && isAhead(desk, item);
    const unsettled = sent.filter((item) => (item.state === 'refused' ? item === lastOf(sent) : item.state !== 'taken' || awaitsFrame(item)));
    const own = all.filter((m) => m.own).map((m) => ({ ...m, photo: m.photos[0], voice: m.voices[0] }));
    const letters = (c: Conversation): Outgoing[] => outgoing(desk.outbox.items, c).filter((item) => !isListed(item, c.messages?.filter((m) => m.from) ?? []));
    return [...unsettled.filter((item) => !isListed(item, own)), ...(i.conversations ?? []).flatMap(letters)];
  });

  let frame = $state<HTMLElement>();
  /** The list's height, which photos change when they arrive, and the frame's. */
  let [height, room] = $state([0, 0]);
  let following = $state(true);
  /** While earlier messages are added: how far the reader is from the end, in px. */
  let fromEnd: number | undefined;
  let top = 0;
  let visibility = $state<DocumentVisibilityState>();

  export function showNewest(): void {
    [following, fromEnd] = [true, undefined];
  }

  $effect(() => {
    if (following && visibility !== 'hidden') markMessagesRead(desk, i);
  });

  $effect(() => {
    const few = all.filter((m) => m.kind !== 'announced' && m.kind !== 'reported_back').length < atLeast;
    if (hasMore && few && !reader.loading && !reader.failed) untrack(() => reader.more());
  });

  $effect(() => {
    void [height, room];
    if (!frame) return;
    if (fromEnd !== undefined) frame.scrollTop = frame.scrollHeight - fromEnd;
    else if (following) frame.scrollTop = Math.max(frame.scrollTop, endOf(frame));
    top = frame.scrollTop;
    if (!untrack(() => reader.loading)) fromEnd = undefined;
  });

  /** Where the list rests: at its end, unless that would hide the beginning of the newest message. */
  const endOf = (f: HTMLElement): number => Math.min(f.scrollHeight - f.clientHeight, f.querySelector<HTMLElement>('ol > li:last-child')?.offsetTop ?? 0);

  /** Only scrolling up leaves the end: a list that grows moves the end away too. */
  function scrolled(f: HTMLElement): void {
    following = f.scrollTop >= endOf(f) - slack || (following && f.scrollTop >= top);
    top = f.scrollTop;
    if (fromEnd !== undefined) remember();
    if (!following) reader.more(0);
  }

  function remember(): void {
    if (frame) fromEnd = frame.scrollHeight - frame.scrollTop;
  }

  function unfold(): void {
    remember();
    since = 0;
  }
</script>

<svelte:document bind:visibilityState={visibility} />

<!-- It scrolls, so keys have to reach it. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="frame" bind:this={frame} bind:clientHeight={room} tabindex="0" onscroll={(e) => scrolled(e.currentTarget)}>
  <div class="list" bind:clientHeight={height}>
    {#if desk.page === 'patrol' && i.team}<p class="quiet">{say('channel.locked')}</p>{/if}
    {#if entries.length < all.length}<button type="button" class="plain" onclick={unfold}>{say('messages.earlier', { n: all.length - entries.length })}</button>
    {:else if hasMore}<EarlierButton {reader} label={say('earlier.thread')} onMore={remember} />{/if}
    <div role="log" aria-label={say('messages.title')}>
      <ol>
        {#each entries as entry (entry.event)}<MessageRow {desk} incident={i} {entry} latestOrder={entry.event === lastOf(announced)?.event} />{/each}
        {#each waiting as item (item.id)}
          <li>{item.body.kind === 'messaged' ? letterFacts(item.body).join(' ') : ''} {item.body.words ?? ''} <SentMark {item} /></li>
        {/each}
      </ol>
    </div>
    {#if unreadable.length}<p class="quiet">{say('channel.unreadable', { n: unreadable.length })}</p>{/if}
    {@render children()}
  </div>
</div>

<style>
  .frame {
    position: relative;
    flex: 1 1 0;
    min-height: 3em;
    overflow-y: auto;
    overflow-wrap: anywhere;
  }
  .list {
    padding: 4px 0;
  }
  .list > :global(button) {
    margin: 0;
    padding: 0;
    background: none;
    font-weight: 400;
  }
  ol > :global(li) {
    margin-top: 0.5em;
  }
</style>
