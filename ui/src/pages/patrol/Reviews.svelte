<script lang="ts">
  import type { ReviewsResponse } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isReviewer } from '../../lib/county/groups';
  import { poll } from '../../lib/time/poll';
  import { say } from '../../words/words.svelte';
  import ReviewCard from './ReviewCard.svelte';

  // For a member of a review group: what was resolved in his village. No frames tell of it, so the list is requested.
  const { desk }: { desk: Desk } = $props();

  /** How often the list is requested while the page is visible, in ms. */
  const every = 60_000;
  /** How many more are shown at a time. */
  const step = 10;

  let list = $state.raw<ReviewsResponse>();
  let failed = $state(false);
  let most = $state(step);
  let latest = 0;

  const member = $derived(isReviewer(desk.session.person, desk.county.categories));
  /** Changes when a station has taken or refused a request. */
  const answered = $derived(desk.outbox.items.filter((i) => i.path.startsWith('/v1/reviews/') && (i.state === 'taken' || i.state === 'refused')).map((i) => i.id).join());
  /** What the group has asked about comes first. */
  const reviews = $derived([...(list?.reviews ?? [])].sort((a, b) => Number(!a.request) - Number(!b.request)));

  async function load(): Promise<void> {
    const own = ++latest;
    const got = await desk.client.get<ReviewsResponse>('/v1/reviews').catch(() => undefined);
    if (own === latest) [list, failed] = [got ?? list, !got];
  }

  $effect(() => {
    void answered;
    if (!member || desk.feed.state !== 'up') return;
    return poll(load, every);
  });
</script>

{#if member}
  <section aria-label={say('review.title')}>
    <h2>{say('review.title')}</h2>
    <p class="quiet">{say('review.about')}</p>
    {#if failed || desk.feed.state !== 'up'}<p class="notice" role="status">{say(list ? 'review.stale' : 'review.failed')}</p>
    {:else if list?.incomplete}<p class="notice" role="status">{say('review.incomplete')}</p>
    {:else if list && !reviews.length}<p>{say('review.none')}</p>{/if}
    {#each reviews.slice(0, most) as review (review.key)}<ReviewCard {desk} {review} />{/each}
    {#if reviews.length > most}
      <button type="button" onclick={() => (most += step)}>{say('review.more', { n: Math.min(step, reviews.length - most) })}</button>
    {/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: 10px;
    margin: 12px 0;
  }
  h2 {
    font-size: 19px;
  }
  .quiet {
    margin-top: -6px;
  }
</style>
