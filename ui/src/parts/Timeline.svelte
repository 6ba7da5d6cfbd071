<script lang="ts">
  import type { Category, Line, Sector, Shown, Turn } from '../lib/api/api';
  import { categoriesOf } from '../lib/incident/corrections';
  import type { County } from '../lib/county/county.svelte';
  import { clock, timeOf } from '../lib/time/clock.svelte';
  import { cellName } from '../words/phrases';
  import { lineDetail, lineWords } from '../words/timeline';
  import { askedSoFar } from '../lib/incident/village';
  import { sinceWords } from '../words/lastseen';
  import { turnWords } from '../words/village';
  import { exactWords } from '../words/spot';
  import { say } from '../words/words.svelte';
  import { responderOf } from '../lib/county/people.svelte';
  import type { Photos } from '../lib/outbox/photos.svelte';
  import { photosOf, voicesOf } from '../lib/incident/enclosed';
  import Photo from './Photo.svelte';
  import Recorded from './Recorded.svelte';
  import Voice from './Voice.svelte';
  import Written from './Written.svelte';

  // The incident's events, the newest first, each marked if it is not on the record.
  const { county, lines, only, before = [], turns = [], responders = [], sectors = [], category, photos, doubtful = [], struck = [], card, onCard }: {
    county: County;
    lines: Line[];
    /** Lists only these lines, and their times without seconds. */
    only?: ((line: Line) => boolean) | undefined;
    /** Earlier lines that are not shown, but say which category the incident had. */
    before?: Line[];
    /** Whom the village was asked to settle it by: each turn stands between the events of its time. */
    turns?: Turn[] | undefined;
    /** Those who come, for their names. */
    responders?: Shown['responders'];
    /** For their names. */
    sectors?: Sector[] | undefined;
    category: Category | undefined;
    photos: Photos;
    /** Clues that are too far away for their time. */
    doubtful?: string[];
    /** Sightings that were mistakes. */
    struck?: string[] | undefined;
    /** Puts a photo on the clue card. */
    card?: ((hash: string) => void) | undefined;
    onCard?: string | undefined;
  } = $props();

  const newest = $derived(lines.filter((l) => l.kind !== 'receipts' && (only?.(l) ?? true)).reverse());
  const when = $derived(only ? sinceWords : timeOf);
  const categories = $derived(categoriesOf([...before, ...lines], (id) => county.category(id), category));
  const asked = $derived(askedSoFar({ turns }, clock.now).reverse());
  /** The turns that began after a line and before the next newer one; without a line: before the oldest. */
  function askedAfter(k: number): typeof asked {
    const [from, until] = [newest[k]?.at, newest[k - 1]?.at].map((at) => (at === undefined ? undefined : Date.parse(at)));
    return asked.filter(({ now: t }) => (from === undefined || Date.parse(t.at) >= from) && (until === undefined || Date.parse(t.at) < until));
  }
  const personName = (id: string): string => county.nameOf(id, responderOf({ responders }, id)?.name);
  const counts = (l: Line): boolean => !l.verdict || l.verdict === 'accepted' || (!!l.provisional && l.verdict !== 'undone');
</script>

<ol>
  {#each newest as l, k (l.event)}
    {const detail = $derived(lineDetail(l, county.gridName, categories.get(l.event), (p) => exactWords(p, county)))}
    {const sector = $derived(sectors.find((s) => s.id === l.body?.['sector']))}
    {#each askedAfter(k) as a (a.now.at)}
      <li>
        <time class="figures quiet" datetime={a.now.at}>{when(a.now.at, clock.now)}</time>
        <p>{turnWords(a)}</p>
      </li>
    {/each}
    <li class={{ lost: !counts(l) }}>
      <time class="figures quiet" datetime={l.told_at} title="{county.stationName(l.station)}{l.index ? ` #${l.index}` : ''}">{when(l.told_at, clock.now)}</time>
      <div>
        <p><span class="what">{lineWords(l, personName, (id) => cellName(county.cells, id), county?.skills)}</span> <span class="quiet">{l.by ? personName(l.by) : say('name.automatic')}</span></p>
        {#if detail}<p><Written text={detail} /></p>{/if}
        {#if sector}<p>{say('kind.sector', { name: sector.name })}</p>{/if}
        {#if struck.includes(l.event)}<p class="quiet">{say('struck.done')}</p>{/if}
        {#if doubtful.includes(l.event)}<p class="quiet">{say('chase.doubtful')}</p>{/if}
        {#if photosOf(l).length}
          <p class="photos">{#each photosOf(l) as h (h)}<Photo {photos} hash={h} {card} onCard={h === onCard} />{/each}</p>
        {/if}
        {#each voicesOf(l) as h (h)}<p><Voice {photos} hash={h} /></p>{/each}
        {#if l.lost && !counts(l)}
          <p>{say('dispatch.lost.by', { person: personName(l.lost.by), time: timeOf(l.lost.at, clock.now) })}</p>
        {/if}
        {#if l.verdict === 'undone'}<p class="quiet">{say('mark.undone')}</p>
        {:else if l.provisional || !counts(l)}<Recorded lost={!counts(l)} />{/if}
      </div>
    </li>
  {/each}
</ol>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 2px 12px;
    padding: 7px 0;
    overflow-wrap: anywhere;
  }
  .what + span::before {
    content: '· ';
  }
  .lost {
    color: var(--quiet);
  }
  .lost .what {
    text-decoration: line-through;
  }
  .photos {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    margin: 4px 0;
  }
</style>
