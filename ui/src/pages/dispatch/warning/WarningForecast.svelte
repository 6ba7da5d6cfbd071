<script lang="ts">
  import type { WarningForecast } from '../../../lib/api/api';
  import { chosen, say } from '../../../words/words.svelte';

  // What a warning would do, and whom it would not reach.
  const { forecast: f, isChange }: { forecast: WarningForecast; isChange: boolean } = $props();

  const reasons = ['budget', 'no_number', 'no_way', 'resting'] as const;
  const list = (names: string[]): string => names.join(say('roll.and'));
  const lack = $derived(say(f.way === 'call' ? 'roll.forecast.lack.call' : 'roll.forecast.lack.sms'));
  const minutes = (seconds: number): { n: number } => ({ n: Math.ceil(seconds / 60) });
</script>

<section aria-label={say('roll.forecast')}>
  <div class="card">
    {#if isChange}<p>{say(f.asks_again ? 'roll.forecast.asks_again' : 'roll.forecast.answers_stay')}</p>{/if}
    <h3>{say('roll.forecast.people', { villages: f.villages, n: f.people })}</h3>
    {#if f.way !== 'page' && f.lines + f.modems === 0}
      <p><strong>{say('roll.forecast.no_means')}</strong></p>
    {:else}
      <p>{say(f.way === 'sms' && f.lines ? 'roll.forecast.way.sms_or_line' : `roll.forecast.way.${f.way}`)}</p>
      {#if f.way !== 'page' && f.people}<p>{say('roll.forecast.means', { lines: f.lines, modems: f.modems })}</p>{/if}
      {#if f.called_seconds && f.called_seconds !== f.words_seconds}<p>{say('roll.forecast.called', minutes(f.called_seconds))}</p>{/if}
      {#if f.words_seconds}<p><strong>{say('roll.forecast.words', minutes(f.words_seconds))}</strong></p>{/if}
    {/if}
  </div>
  {#if f.lacks}<p class="notice">{f.lacks[chosen.language]}</p>{/if}
  {#if f.voice_seconds}<p class="notice">{say('roll.forecast.voice', minutes(f.voice_seconds))}</p>{/if}
  {#each (['nobody', 'wordless'] as const).filter((left) => f[left]?.length) as left (left)}
    {const names = $derived(f[left]?.map((v) => v.name) ?? [])}
    <details class="notice" open={left === 'nobody' || names.length <= 12}><summary><strong>{say(`roll.forecast.${left}`, { n: names.length })}</strong></summary> {list(names)}</details>
  {/each}
  {#each reasons as why (why)}
    {const missed = $derived(f.unreached?.filter((m) => m.why === why) ?? [])}
    {#if missed.length}
      <details class="notice" open={missed.length <= 12}>
        <summary><strong>{say(`roll.forecast.miss.${why}`, { n: missed.length, lack })}</strong></summary>
        {list(missed.map((m) => `${m.village} ${m.name}`))}
      </details>
    {/if}
  {/each}
</section>

<style>
  section {
    display: grid;
    gap: 8px;
    overflow-wrap: anywhere;
  }
  .card {
    padding: 12px 14px;
  }
  summary {
    cursor: pointer;
  }
</style>
