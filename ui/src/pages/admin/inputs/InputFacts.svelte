<script lang="ts">
  import type { InputView } from '../../../lib/api/api';
  import { clock } from '../../../lib/time/clock.svelte';
  import type { County } from '../../../lib/county/county.svelte';
  import { officialWords, placeWords, stationWords } from '../../../words/phrases';
  import { say } from '../../../words/words.svelte';
  import { silenceOf } from './inputform';
  import { agedWords, callsWords, heardWords } from './inputstatus';

  // An input's settings, and when it last signalled.
  const { input: v, county, station }: { input: InputView; county: County; station: string } = $props();

  const category = $derived(county.category(v.category));
  const silence = $derived(silenceOf(v.silent_minutes));
</script>

<dl>
  <dt>{say('admin.station')}</dt>
  <dd>{station}</dd>
  <dt>{say('where.label')}</dt>
  <dd>{v.place ? placeWords(v.place, county.gridName) : say('inputs.place.station')} <span class="quiet">{stationWords(v.place, county.stations)}</span></dd>
  <dt>{say('inputs.category')}</dt>
  <dd>{officialWords(category, v.category)}{#if category}<br /><small class="quiet">{callsWords(category)}</small>{/if}</dd>
  <dt>{say('inputs.silence')}</dt>
  <dd>{silence.amount ? `${silence.amount} ${say(`inputs.unit.${silence.unit}`)}` : say('inputs.silence.none')}</dd>
  {#if v.topic}
    <dt>{say('inputs.topic')}</dt>
    <dd>{v.topic}</dd>
  {/if}
  <dt>{say('inputs.heard')}</dt>
  <dd class="figures">{heardWords(v, clock.now)}</dd>
  {#if v.state?.raised}
    <dt>{say('inputs.raised')}</dt>
    <dd class="figures">{agedWords(v.state.raised, clock.now)} {v.state.was_drill ? say('app.drill') : ''}</dd>
  {/if}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 4px 14px;
  }
  dt {
    color: var(--quiet);
  }
</style>
