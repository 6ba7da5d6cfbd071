<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { Action, Message, Shown } from '../lib/api/api';
  import { attentionOf, meantFor, sorted, understood } from '../lib/talk/channel.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { draftOf } from '../lib/outbox/draft.svelte';
  import { say } from '../words/words.svelte';
  import ChannelMessage from './ChannelMessage.svelte';
  import Say from './Say.svelte';
  import SentMark from './SentMark.svelte';

  // The channel of an alarm: the newest sightings, the latest announcement, the answers that this person may read, and the line to speak.
  const { desk, incident: i, card }: { desk: Desk; incident: Shown; /** puts a sighting's photo on the clue card */ card?: (hash: string) => void } = $props();

  /** How many answers of others stand unfolded. */
  const answersShown = 4;
  const sightingsShown = 3;
  /** Messages of which no more is on the screen stay unread, in px. */
  const leastInView = 40;

  const attention = $derived(attentionOf(desk));
  const me = $derived(desk.session.person?.id);
  const all = $derived(i.team?.channel ?? []);
  const { announced, answers, sightings, confirmed, unreadable } = $derived(sorted(all));
  const seen = $derived(sightings.slice(-sightingsShown).reverse());
  const latest = $derived(announced[announced.length - 1]);
  /** A searcher's own answer gives way to the next announcement. */
  const newest = $derived((i.team?.whole ? answers.slice(-answersShown) : answers.slice(-1).filter((m) => !latest || all.indexOf(m) > all.indexOf(latest))).reverse());
  const earlier = $derived(all.filter((m) => m !== latest && !newest.includes(m) && !seen.includes(m) && (m.kind !== 'reported_back' || answers.includes(m))).reverse());
  const kind = $derived((['announced', 'reported_back'] as const).find((k) => i.may?.includes(k)));
  const leads = $derived(i.team?.leader?.person === me);

  /** What this page has sent to the channel, also before a reload. */
  const sent = $derived(
    desk.outbox.items.flatMap((item) => {
      const body = item.body as Action & { words?: string };
      return item.path === `/v1/incidents/${i.id}/events` && (body.kind === 'announced' || body.kind === 'reported_back') ? [{ item, words: body.words ?? '' }] : [];
    }),
  );
  const waiting = $derived(sent.filter(({ item }, k) => (item.state === 'refused' ? k === sent.length - 1 : item.state !== 'taken')));
  /** The announcement that was confirmed last from this page, until the station shows it. */
  let touched = $state<{ event: string; item: string }>();
  const hasConfirmed = $derived(
    confirmed.some((m) => m.by === me) || (touched?.event === latest?.event && !sent.some(({ item }) => item.id === touched?.item && item.state === 'refused')),
  );
  const confirms = $derived(Boolean(latest && latest.by !== me && !leads && i.may?.includes('reported_back')));

  let asked = $state(false);
  const writing = $derived(asked || leads || untrack(() => draftOf(`${kind}.${i.id}`) !== undefined));
  let unfolded = $state(false);
  let section = $state<HTMLElement>();
  let messages = $state<HTMLElement>();
  let inView = $state(false);
  let visibility = $state<DocumentVisibilityState>();

  $effect(() => {
    if (!messages) return;
    const observer = new IntersectionObserver((seen) => (inView = (seen[seen.length - 1]?.intersectionRect.height ?? 0) > leastInView), { threshold: [0, 0.1, 0.25, 0.5, 0.75, 1] });
    observer.observe(messages);
    return () => {
      observer.disconnect();
      inView = false;
    };
  });

  $effect(() => {
    if (inView && visibility !== 'hidden') attention.markRead(meantFor(i, me, desk.page === 'dispatch'));
  });

  $effect(() => {
    if (attention.wanted !== i.id || !section) return;
    attention.wanted = '';
    // After the page has scrolled a newly opened incident to its top.
    requestAnimationFrame(() => {
      section?.focus({ preventScroll: true });
      section?.scrollIntoView({ block: seen.length ? 'start' : 'nearest' });
    });
  });

  $effect(() => {
    if (attention.speaks !== i.id) return;
    attention.speaks = '';
    void speak();
  });

  async function speak(): Promise<void> {
    asked = true;
    await tick();
    const field = section?.querySelector<HTMLElement>('form input');
    field?.focus({ preventScroll: true });
    field?.scrollIntoView({ block: 'center' });
  }

  async function confirm(m: Message): Promise<void> {
    touched = { event: m.event, item: '' };
    touched.item = (await desk.do(i.id, { kind: 'reported_back', words: understood })).id;
  }
</script>

<svelte:document bind:visibilityState={visibility} />

{#if kind || all.length}
  <section class:card={all.length || writing} aria-label={say('channel.title')} tabindex="-1" bind:this={section}>
    {#if latest || newest.length || seen.length}
      <div class="messages" bind:this={messages}>
        {#if seen.length}
          <ul aria-label={say('channel.sightings')}>
            {#each seen as m (m.event)}<li class="seen"><ChannelMessage {desk} incident={i} message={m} {card} onCard={i.card?.photo} /></li>{/each}
          </ul>
        {/if}
        {#if latest}{#key latest.event}<div class="latest"><ChannelMessage {desk} incident={i} message={latest} /></div>{/key}{/if}
        {#if newest.length}
          <ul aria-label={say('channel.answers')}>
            {#each newest as m (m.event)}<li><ChannelMessage {desk} incident={i} message={m} /></li>{/each}
          </ul>
        {/if}
      </div>
    {/if}
    {#if confirms || (kind && !writing)}
      <div class="acts">
        {#if confirms && hasConfirmed}<p class="fine" role="status">✓ {say('channel.confirmed.own')}</p>
        {:else if confirms && latest}<button type="button" class="act" onclick={() => void confirm(latest)}>{say('channel.understood')}</button>{/if}
        {#if kind && !writing}<button type="button" onclick={() => void speak()}>{say(`channel.${kind}`)}</button>{/if}
      </div>
    {/if}
    {#if kind && writing}{#key kind}<Say {desk} incident={i} {kind} />{/key}{/if}
    {#each waiting as { item, words } (item.id)}<p>{words} <SentMark {item} /></p>{/each}
    {#if i.team?.whole && confirmed.length}
      <details>
        <summary>{say('channel.confirmed', { n: confirmed.length })}</summary>
        <p>{confirmed.map((m) => m.name ?? say('name.person')).join(say('village.and'))}</p>
      </details>
    {/if}
    {#if unreadable.length}<p class="quiet">{say('channel.unreadable', { n: unreadable.length })}</p>{/if}
    {#if earlier.length}
      <details bind:open={unfolded}>
        <summary>{say('channel.earlier', { n: earlier.length })}</summary>
        <!-- Recordings are downloaded when they are shown. -->
        {#if unfolded}
          <ul>
            {#each earlier as m (m.event)}<li><ChannelMessage {desk} incident={i} message={m} /></li>{/each}
          </ul>
        {/if}
      </details>
    {/if}
    {#if desk.page === 'patrol' && (all.length || i.team?.leader || writing)}<small class="quiet">{say('channel.locked')}</small>{/if}
  </section>
{/if}

<style>
  section,
  .messages,
  ul {
    display: flex;
    flex-direction: column;
    gap: 8px;
    overflow-wrap: anywhere;
  }
  .card {
    padding: 12px 14px;
  }
  .latest {
    padding: 8px 12px;
    border-left: 5px solid var(--honey);
    border-radius: 10px;
    background: var(--honey-soft);
    font-size: 1.15em;
    font-weight: 700;
  }
  .seen {
    padding: 8px 12px;
    border: 2px solid var(--g2);
    border-radius: 10px;
    font-weight: 700;
  }
  .acts {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: 1fr;
    align-items: center;
    gap: 8px;
  }
  .act {
    min-height: 52px;
  }
  .fine {
    color: var(--fine);
    font-weight: 700;
  }
  summary {
    min-height: 44px;
    padding: 10px 0;
    cursor: pointer;
  }
  section > details {
    padding: 0;
    border: 0;
  }
  details + details {
    margin-top: -8px;
  }
</style>
