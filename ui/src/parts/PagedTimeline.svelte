<script lang="ts">
  import { untrack } from 'svelte';
  import type { Line, Shown, Turn } from '../lib/api/api';
  import { doubtfulOf } from '../lib/incident/chase';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { lineCount, pageLines } from '../lib/api/earlier';
  import { Reader } from '../lib/desk/reader.svelte';
  import { say } from '../words/words.svelte';
  import EarlierButton from './EarlierButton.svelte';
  import Timeline from './Timeline.svelte';

  // The decisions in the newest part of an incident's timeline; every line and earlier parts on request.
  const { desk, incident: i, whole = false, turns, card, onCard }: {
    desk: Desk;
    incident: Shown;
    /** Every line, without the choice. */
    whole?: boolean;
    turns?: Turn[] | undefined;
    card?: ((hash: string) => void) | undefined;
    onCard?: string | undefined;
  } = $props();

  /** The desk shows so many decisions without a touch, even if an alarm's people have pushed them into earlier pages. */
  const atLeast = 6;
  /** The kinds that are at home among the messages, the people or the facts. */
  const elsewhere: readonly Line['kind'][] = [
    'note', 'clue', 'struck_out', 'messaged', 'announced', 'reported_back', 'sector_marked', 'receipts',
    'accepted', 'declined', 'travel_chosen', 'en_route', 'on_scene', 'released', 'checked_in',
    'asked', 'described', 'caller_given', 'last_seen', 'way_given', 'card_updated',
  ];
  const isDecision = (l: Line): boolean => !elsewhere.includes(l.kind) && !(l.kind === 'wave' && !l.by);

  let unfolded = $state(false);

  const reader = new Reader(() => desk, () => i, ['timeline']);
  const lines = $derived(reader.shown.timeline ?? []);
  const before = $derived((i.earlier?.facts ?? []).filter((f) => !lines.some((l) => l.event === f.event)));

  $effect(() => {
    const buried = Boolean(i.team) && lines.filter(isDecision).length < atLeast;
    if (buried && desk.page === 'dispatch' && reader.hasMore && !reader.loading && !reader.failed) untrack(() => reader.more());
  });
</script>

<Timeline county={desk.county} {lines} only={whole || unfolded ? undefined : isDecision} {before} {turns} responders={i.responders} sectors={i.team?.sectors} category={desk.county.category(i.category)} photos={desk.photos} doubtful={doubtfulOf(i.chase)} struck={i.chase?.struck} {card} {onCard} />
{#if reader.hasMore}<EarlierButton {reader} label={say('earlier.timeline', { n: reader.shown.lacks.timeline * pageLines })} />{/if}
{#if !whole}
  <button type="button" aria-expanded={unfolded} onclick={() => (unfolded = !unfolded)}>
    {unfolded ? say('desk.course.decisions') : say('desk.course.all', { n: lineCount(i) - (i.timeline ?? []).filter((l) => l.kind === 'receipts').length })}
  </button>
{/if}

<style>
  button {
    position: sticky;
    bottom: 0;
    display: flex;
    flex: none;
    align-items: center;
    justify-content: space-between;
    width: 100%;
    margin-top: auto;
    padding: 0 8px 0 0;
    border-top: 1px solid var(--line);
    border-radius: 0;
    background: var(--ground);
    color: var(--quiet);
    font-weight: 400;
  }
  button::after {
    content: '';
    padding: 4px;
    border: solid;
    border-width: 0 1.5px 1.5px 0;
    transform: rotate(45deg);
  }
  [aria-expanded='true']::after {
    transform: rotate(225deg);
  }
</style>
