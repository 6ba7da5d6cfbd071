<script lang="ts">
  import type { VillagePage } from '../../bulletin/bulletin.svelte';
  import Headline from '../../bulletin/Headline.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { unread } from '../../lib/talk/conversation.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { numberOf, readable } from '../../lib/incident/number';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import Doors from '../kiosk/Doors.svelte';
  import { headlineOf } from '../kiosk/headline';
  import type { Call } from '../kiosk/visit.svelte';
  import type { Reports } from './reports.svelte';

  // The first page after the scan: the village's notices, what happened, and what was reported from this phone before.
  const { desk, reports, page }: { desk: Desk; reports: Reports; page: VillagePage } = $props();

  const mine = $derived([...reports.calls].reverse());
  const here = $derived(reports.where.place?.words);

  function headline(c: Call): string {
    const category = desk.county.category(c.category);
    return headlineOf(desk.county.incidents.get(c.incident ?? ''), reports.itemOf(c), category, 0, desk.feed.state !== 'up', clock.now).title;
  }
</script>

<section>
  {#if !page.empty}<Headline {page} lines={2} open={() => reports.go({ at: 'bulletin' })} />{/if}
  {#if mine.length}
    <ul class="mine" aria-label={say('report.mine')}>
      {#each mine as c (c.id)}
        {@const fresh = unread(desk.county.incidents.get(c.incident ?? ''), undefined)}
        <li>
          <button type="button" class="tile" onclick={() => reports.go({ at: 'call', id: c.id })}>
            <span>
              <strong>{categoryWords(desk.county.category(c.category), c.category)}</strong>
              {headline(c)}
              {#if fresh}<span class="badge g3">{say('talk.new', { n: fresh })}</span>{/if}
              {#if c.incident}<small class="quiet figures">{readable(numberOf(c.incident))}</small>{/if}
            </span> ›
          </button>
        </li>
      {/each}
    </ul>
  {/if}
  <h2>{say('kiosk.choose')}</h2>
  {#if here}<p class="quiet">{say('report.here', { place: here })}</p>{/if}
  <Doors {desk} visit={reports} />
  <button type="button" class="plain" onclick={() => reports.go({ at: 'notice' })}>{say('kiosk.notice')}</button>
</section>

<style>
  section {
    flex: 1 0 auto;
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  h2 {
    font-size: 1.5rem;
    line-height: 1.3;
  }
  .mine {
    display: grid;
    gap: 8px;
  }
  .mine button {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 10px;
    width: 100%;
    padding: 10px 16px;
    text-align: left;
    background: var(--honey-soft);
  }
  .mine strong {
    margin-right: 6px;
  }
  .mine small {
    display: block;
    font-size: 0.875rem;
    font-weight: 400;
  }
</style>
