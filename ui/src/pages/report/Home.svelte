<script lang="ts" module>
  import { later } from '../../parts/later.svelte';

  const WarningTile = later(() => import('../../parts/WarningTile.svelte'));
</script>

<script lang="ts">
  import type { VillagePage } from '../../bulletin/bulletin.svelte';
  import Headline from '../../bulletin/Headline.svelte';
  import type { WarningView } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import { unread } from '../../lib/talk/conversation.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { numberOf, readable } from '../../lib/incident/number';
  import { plainWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import Doors from '../kiosk/Doors.svelte';
  import { headlineOf } from '../kiosk/headline';
  import type { Call } from '../kiosk/visit.svelte';
  import type { Reports } from './reports.svelte';

  // The first page after the scan: the village's notices, what happened, and what was reported from this phone before.
  const { desk, reports, page, warnings }: { desk: Desk; reports: Reports; page: VillagePage; warnings: WarningView[] } = $props();

  const mine = $derived([...reports.calls].reverse());
  const here = $derived(reports.where.place?.words);

  function headline(c: Call): string {
    const category = desk.county.category(c.category);
    return headlineOf(desk.county.incidents.get(c.incident ?? ''), reports.itemOf(c), category, desk.feed.state !== 'up', clock.now).title;
  }
</script>

<section>
  {#if warnings.length || mine.length || !page.empty}
    <div class="news">
      {#each warnings as w (w.id)}<WarningTile {desk} warning={w} all={warnings} open={() => reports.go({ at: 'warning' })} />{/each}
      {#if mine.length}
        <ul aria-label={say('report.mine')}>
          {#each mine as c (c.id)}
            {const fresh = $derived(unread(desk.county.incidents.get(c.incident ?? ''), undefined))}
            <li>
              <button type="button" class="tile" onclick={() => reports.go({ at: 'call', id: c.id })}>
                <span>
                  <strong>{plainWords(desk.county.category(c.category), c.category)}</strong>
                  {headline(c)}
                  {#if fresh}<span class="badge g3">{say('talk.new', { n: fresh })}</span>{/if}
                  {#if c.incident}<span class="quiet figures">{readable(numberOf(c.incident))}</span>{/if}
                </span> ›
              </button>
            </li>
          {/each}
        </ul>
      {/if}
      {#if !page.empty}<Headline {page} open={() => reports.go({ at: 'bulletin' })} />{/if}
    </div>
  {/if}
  <h2>{say('kiosk.choose')}</h2>
  {#if here}<p class="quiet">{say('report.here', { place: here })}</p>{/if}
  <Doors categories={desk.county.categories} go={(to) => reports.go(to)} />
</section>

<style>
  section {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 6px;
    min-height: 0;
  }
  h2 {
    font-size: 22px;
    line-height: 1.2;
  }
  p {
    flex: none;
    overflow: hidden;
    line-height: 1.2;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .news,
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    gap: 6px;
  }
  /* Only this list scrolls, and it gives way to the buttons. */
  .news {
    min-height: 44px;
    max-height: 30vh;
    overflow-y: auto;
  }
  .news :global(button.tile) {
    box-shadow: none;
  }
  li button {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 10px;
    width: 100%;
    padding: 4px 12px;
    background: var(--honey-soft);
    line-height: 1.25;
    text-align: left;
  }
  .figures {
    white-space: nowrap;
  }
</style>
