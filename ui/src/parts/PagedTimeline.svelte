<script lang="ts">
  import { untrack } from 'svelte';
  import type { Shown, Turn } from '../lib/api/api';
  import { isSearchersLine } from '../lib/talk/channel.svelte';
  import { doubtfulOf } from '../lib/incident/chase';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { pageLines } from '../lib/api/earlier';
  import { Reader } from '../lib/desk/reader.svelte';
  import { say } from '../words/words.svelte';
  import EarlierButton from './EarlierButton.svelte';
  import Timeline from './Timeline.svelte';

  // The newest part of an incident's timeline, and earlier ones on request.
  const { desk, incident: i, turns, card, onCard }: {
    desk: Desk;
    incident: Shown;
    turns?: Turn[] | undefined;
    card?: ((hash: string) => void) | undefined;
    onCard?: string | undefined;
  } = $props();

  /** The desk shows so many other lines without a touch, even if searchers have pushed them into earlier pages. */
  const atLeast = 10;

  const reader = new Reader(() => desk, () => i, ['timeline']);
  const lines = $derived(reader.shown.timeline ?? []);
  const before = $derived((i.earlier?.facts ?? []).filter((f) => !lines.some((l) => l.event === f.event)));

  $effect(() => {
    const buried = lines.some(isSearchersLine) && lines.filter((l) => !isSearchersLine(l)).length < atLeast;
    if (buried && desk.page === 'dispatch' && reader.hasMore && !reader.loading && !reader.failed) untrack(() => reader.more());
  });
</script>

<Timeline county={desk.county} {lines} {before} {turns} responders={i.responders} sectors={i.team?.sectors} category={desk.county.category(i.category)} photos={desk.photos} doubtful={doubtfulOf(i.chase)} struck={i.chase?.struck} {card} {onCard} />
{#if reader.hasMore}<EarlierButton {reader} label={say('earlier.timeline', { n: reader.shown.lacks.timeline * pageLines })} />{/if}
