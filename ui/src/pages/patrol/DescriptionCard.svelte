<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Card, Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { descriptionLines } from '../../lib/county/description';
  import { findsOf } from '../../lib/talk/endrequests';
  import Photo from '../../parts/Photo.svelte';
  import { cardWords } from '../../words/cards.svelte';
  import { lastSeenWords, newestWords } from '../../words/lastseen';
  import { wayWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';

  // What to look for: a photo and the description, or the clue card's sentence. Later details appear by themselves.
  const { desk, category, card, incident: i, where }: {
    desk: Desk;
    category: string;
    card: Card | undefined;
    incident: Shown | undefined;
    /** The incident's place, until somebody was seen. With it this is no card but two lines. */
    where?: Snippet;
  } = $props();

  const sought = $derived(Boolean(i?.chase));
  const described = $derived(descriptionLines(desk.county.category(category), i?.description?.answers, sought));
  const what = $derived(category === 'sealed:elsewhere' ? say('category.veiled.go') : cardWords(card?.what));
  /** In a search the description comes first, otherwise what happened. */
  const lines = $derived(sought && described.length ? described : [what, ...described]);
  const seen = $derived(lastSeenWords(i, desk.county.gridName, clock.now));
  const newest = $derived(newestWords(i, desk.county, clock.now));
  /** He has said it himself, or SayFound tells him who has. */
  const knowsFind = $derived(i && findsOf(i).some((q) => q.field ?? q.by));
  const way = $derived(wayWords(i?.chase?.way));
  /** After a sighting, the direction in which the person left must not read as the one from there. */
  const onwards = $derived.by(() => {
    const chase = i?.chase;
    if (!newest || !chase) return way;
    const heading = chase.unplaced ? '' : (chase.heading ?? '');
    const now = wayWords({ travel: chase.told ? chase.travel : (chase.way?.travel ?? ''), heading });
    const left = heading ? '' : wayWords({ heading: chase.way?.heading ?? '' });
    return [now, left && say('way.left', { way: left })].filter(Boolean).join(say('sheet.comma'));
  });
  const photo = $derived(i?.description?.photo ?? card?.photo);
</script>

<section class={['whom', { card: !where }]} aria-live="polite">
  {#if photo}<div class="photo"><Photo photos={desk.photos} hash={photo} onCard /></div>{/if}
  <div class="words">
    {#if where}
      <p class="first">{lines.join(say('sheet.comma'))}</p>
      <p class="quiet">{#if newest || seen}{newest || seen}{:else}{@render where()}{/if}{#if onwards}{say('sheet.comma')}<strong>{onwards}</strong>{/if}</p>
    {:else}
      <p class="first">{lines[0]}</p>
      {#if newest || seen}<p><strong>{newest || seen}</strong></p>{/if}
      {#if onwards}<p>{newest ? onwards : say('way.left', { way })}</p>{/if}
      {#each lines.slice(1) as words (words)}<p class="quiet">{words}</p>{/each}
    {/if}
    {#if sought && !described.length && !photo}<p class="quiet">{say('phone.undescribed')}</p>{/if}
    {#if i?.found_said && !knowsFind}<p><strong>{say('phone.found.said')}</strong></p>{/if}
  </div>
</section>

<style>
  .whom {
    display: flex;
    align-items: flex-start;
    gap: 14px;
    flex: none;
    padding: 0 4px;
    line-height: 1.35;
  }
  .card {
    padding: 14px;
  }
  .photo {
    flex: none;
  }
  .photo :global(.thumb) {
    border: 0;
    border-radius: 12px;
  }
  .photo :global(.thumb img) {
    width: 52px;
    height: 64px;
  }
  .card .photo :global(.thumb img) {
    width: 104px;
    height: 128px;
  }
  .photo :global(.none) {
    max-width: 104px;
  }
  .words {
    display: grid;
    gap: 2px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .first {
    font-size: 21px;
    font-weight: 700;
    line-height: 1.3;
  }
  .words strong {
    color: var(--ink);
  }
  @media (max-height: 700px) {
    .card .photo :global(.thumb img) {
      width: 78px;
      height: 96px;
    }
  }
  @media (max-height: 600px) {
    .card {
      padding: 6px 10px;
    }
    .first {
      font-size: 17px;
    }
  }
</style>
