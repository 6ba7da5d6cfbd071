<script lang="ts">
  import { untrack } from 'svelte';
  import type { Conversation } from '../../lib/api/api';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import { markRead, outgoing } from '../../lib/talk/conversation.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isListed } from '../../lib/duty/ownactions';
  import { handlerWords, letterFacts } from '../../words/conversation';
  import { say } from '../../words/words.svelte';
  import Photo from '../../parts/Photo.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import Voice from '../../parts/Voice.svelte';
  import Written from '../../parts/Written.svelte';

  // The messages between a reporter and those who work on his report, with those that are still on their way or were refused.
  const { desk, conversation: c }: { desk: Desk; conversation: Conversation } = $props();

  /** So many of the newest messages are shown without a touch. */
  const newest = 4;

  // Messages that arrive later push none out of sight.
  let first = $state(untrack(() => Math.max(0, (c.messages?.length ?? 0) - newest)));
  const letters = $derived(c.messages?.slice(first) ?? []);
  const waiting = $derived(outgoing(desk.outbox.items, c).filter((item) => !isListed(item, c.messages?.filter((m) => !m.from) ?? [])));

  $effect(() => {
    const shown = c;
    if (desk.page !== 'kiosk') untrack(() => markRead(shown, undefined));
  });
</script>

{#if first}<button type="button" class="plain" onclick={() => (first = 0)}>{say('talk.earlier', { n: first })}</button>{/if}
<div aria-live="polite" class={{ hidden: !letters.length && !waiting.length }}>
  <ol>
    {#each letters as m (m.event)}
      <li class={{ own: !m.from }}>
        <p class="who quiet">
          {m.from ? handlerWords(m.from) : ''}
          <time class="figures" datetime={m.at}>{timeOf(m.at, clock.now).replace(/:\d\d$/, '')}</time>
        </p>
        <div class="said">
          {#each letterFacts(m) as fact (fact)}<strong>{fact}</strong>{/each}
          {#if m.words}<p><Written text={m.words} /></p>{/if}
          {#if m.photo}<Photo photos={desk.photos} hash={m.photo} />{/if}
          {#if m.voice}<Voice photos={desk.photos} hash={m.voice} />{/if}
        </div>
      </li>
    {/each}
    {#each waiting as item (item.id)}
      <li class="own">
        <div class="said">
          {#each letterFacts(item.body) as fact (fact)}<strong>{fact}</strong>{/each}
          {#if item.body.words}<p>{item.body.words}</p>{/if}
          <SentMark {item} />
        </div>
      </li>
    {/each}
  </ol>
</div>

<style>
  ol {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  li {
    align-self: flex-start;
    max-width: 86%;
  }
  .own {
    align-self: flex-end;
  }
  .who {
    font-size: var(--least);
  }
  .own .who {
    text-align: right;
  }
  .said {
    display: grid;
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
    background: var(--honey-soft);
  }
</style>
