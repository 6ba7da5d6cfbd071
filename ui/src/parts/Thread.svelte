<script lang="ts">
  import { untrack } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import { clock, timeOf } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { photosOf, voicesOf } from '../lib/incident/enclosed';
  import { shortNumber } from '../lib/incident/number';
  import { Reader } from '../lib/desk/reader.svelte';
  import { markSeen, saidEarlier, threadOf, threadSoFar } from '../lib/talk/thread.svelte';
  import { lineDetail } from '../words/phrases';
  import { roleName } from '../words/roles.svelte';
  import { exactWords } from '../words/spot';
  import { say } from '../words/words.svelte';
  import EarlierButton from './EarlierButton.svelte';
  import Photo from './Photo.svelte';
  import Voice from './Voice.svelte';
  import Written from './Written.svelte';
  import { isStruck } from '../lib/incident/chase';

  // The conversation of those who work on an incident; one's own words stand on the other side. The newest is in sight.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  /** So many contributions are shown without a touch, even if other events have pushed them into earlier pages. */
  const atLeast = 10;

  let frame = $state<HTMLElement>();
  /** Photos and recordings make it higher when they arrive. */
  let height = $state(0);
  let before = 0;
  /** The frame's own height, which shrinks with the window. */
  let room = $state(0);
  let roomBefore = 0;
  /** While earlier words are requested: how far the reader is from the end, in px. */
  let fromEnd: number | undefined;
  const me = $derived(desk.session.person?.id);
  const reader = new Reader(() => desk, () => i);
  const thread = $derived(threadSoFar({ ...reader.shown, responders: i.responders ?? [] }, me, desk.county));
  const hasMore = $derived(saidEarlier(i, reader.shown));
  const category = $derived(desk.county.category(i.category));

  $effect(() => {
    const [now, of] = [threadOf(i, me, desk.county), i];
    untrack(() => markSeen(of, me, now));
  });

  $effect(() => {
    if (hasMore && thread.length < atLeast && !reader.loading && !reader.failed) untrack(() => reader.more());
  });

  const atEnd = (f: HTMLElement): boolean => f.scrollTop + Math.max(f.clientHeight, roomBefore) >= Math.min(before, height) - 1;

  // Whoever reads older words is left there.
  $effect(() => {
    void height;
    if (frame && fromEnd !== undefined) frame.scrollTop = frame.scrollHeight - fromEnd;
    else if (frame && atEnd(frame)) frame.scrollTop = height;
    if (!untrack(() => reader.loading)) fromEnd = undefined;
    [before, roomBefore] = [height, room];
  });

  function scrolled(): void {
    if (!frame || atEnd(frame)) return;
    if (fromEnd !== undefined) remember();
    reader.more(0);
  }

  function remember(): void {
    if (frame) fromEnd = frame.scrollHeight - frame.scrollTop;
  }
</script>

{#if thread.length || hasMore}
  <!-- It scrolls, so keys have to reach it. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="frame" bind:this={frame} bind:clientHeight={room} tabindex="0" onscroll={scrolled}>
    <div bind:clientHeight={height}>
      {#if hasMore}<EarlierButton {reader} label={say('earlier.thread')} onMore={remember} />{/if}
      <ol aria-label={say('thread.title')}>
        {#each thread as w (w.event)}
          {@const text = lineDetail({ ...w, verdict: 'accepted', station: '', told_at: w.at }, desk.county.gridName, category, (p) => exactWords(p, desk.county))}
          <li class:own={w.own}>
            <p class="who quiet">
              {#if !w.own}{w.role ? roleName(w.role) : w.name ? '' : say('thread.reporter')} {w.name ?? ''}{/if}
              <time class="figures" datetime={w.at}>{timeOf(w.at, clock.now).replace(/:\d\d$/, '')}</time>
              {#if w.merged}<span class="figures">{say('thread.merged', { n: shortNumber(w.merged) })}</span>{/if}
            </p>
            <div class="said">
              {#if w.kind === 'clue'}<strong>{say(w.body?.['seen'] ? 'kind.clue.seen' : 'kind.clue.unseen')}</strong>{/if}
              {#if isStruck(i, w.event)}<strong>{say('struck.done')}</strong>{/if}
              {#if text}<p><Written {text} /></p>{/if}
              {#each photosOf(w) as h (h)}<Photo photos={desk.photos} hash={h} />{/each}
              {#each voicesOf(w) as h (h)}<Voice photos={desk.photos} hash={h} />{/each}
            </div>
          </li>
        {/each}
      </ol>
    </div>
  </div>
{/if}

<style>
  .frame {
    max-height: var(--most, 46vh);
    overflow-y: auto;
  }
  ol {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  li {
    flex: none;
    align-self: flex-start;
    max-width: 86%;
  }
  .own {
    align-self: flex-end;
  }
  .own .who {
    text-align: right;
  }
  .who {
    font-size: 13px;
  }
  .said {
    display: flex;
    flex-direction: column;
    gap: 6px;
    width: fit-content;
    max-width: 100%;
    padding: 8px 12px;
    border-radius: 14px 14px 14px 4px;
    background: var(--raised);
    box-shadow: inset 0 0 0 1px var(--line);
    overflow-wrap: anywhere;
  }
  .own .said {
    margin-left: auto;
    border-radius: 14px 14px 4px 14px;
    background: var(--chosen);
  }
</style>
