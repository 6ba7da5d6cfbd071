<script lang="ts">
  import { dayOf } from '../../lib/time/times';
  import { officialWords, stationName } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';
  import type { Asked } from './query';
  import type { Category, StationInfo } from './types';

  const { asked, categories, stations }: { asked: Asked; categories: Category[]; stations: StationInfo[] } = $props();

  /** The filters as text for printed pages; on the screen the form shows them. */
  const span = $derived(
    say('history.printed.span', { from: asked.from || say('history.printed.first'), to: asked.to || say('history.printed.today', { day: dayOf(new Date()) }) }),
  );
  const place = $derived(
    [asked.township, asked.village, stationName(stations, asked.station)].filter(Boolean).join(' ') || say('history.printed.everywhere'),
  );
  const which = $derived(
    [
      asked.category && officialWords(categories.find((c) => c.id === asked.category), asked.category),
      asked.grade && `${say('history.grade')} ${asked.grade}`,
      asked.level && sayName('level', asked.level),
      asked.status && sayName('status', asked.status),
      asked.q && `“${asked.q}”`,
      asked.drill !== 'without' && say(`history.drill.${asked.drill}`),
    ].filter(Boolean),
  );
</script>

<p class="printed">{[place, span, ...which].join(' · ')}</p>

<style>
  .printed {
    display: none;
    margin: 4px 0 10px;
    font-weight: 700;
  }
  @media print {
    .printed {
      display: block;
    }
  }
</style>
