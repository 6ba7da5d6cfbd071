<script lang="ts">
  import { chosen, say } from '../../words/words.svelte';
  import Count from './Count.svelte';
  import { listed, percent, type Listed, type Sheet } from './month';
  import type { Tally, VillageMonth } from './types';
  import { villageShares, type VillageSet } from './villages';

  // The month's shares of villages. Each number unfolds its villages, with what they lack.
  const { sheet, villages, tallies, open }: { sheet: Sheet; villages: VillageMonth[]; tallies: Tally[]; open: (of: Listed) => void } = $props();

  const shares = $derived(villageShares(villages, tallies));
  const counted = $derived(tallies.filter((t) => t.none));
  const unheard = $derived<VillageSet>({ title: say('month.unheard'), means: say('month.unheard.means'), villages: villages.filter((v) => v.unheard) });
  let unfolded = $state('');
  const shown = $derived([unheard, ...shares.flatMap((s) => [s.part, s.whole, s.rest])].find((set) => set.title === unfolded && set.villages.length > 0));
</script>

{#snippet count(set: VillageSet)}
  {const text = $derived(say('month.villages.n', { what: set.title, n: set.villages.length }))}
  {#if set.villages.length}
    <button type="button" aria-expanded={set.title === unfolded} onclick={() => (unfolded = set.title === unfolded ? '' : set.title)}>{text}</button>
  {:else}{text}{/if}
{/snippet}

<div class="card">
  <ul>
    {#each shares as s, k (k)}
      <li>
        {s.name} <strong class="figures">{percent(s.part.villages.length, s.whole.villages.length)}</strong>
        {@render count(s.part)} / {@render count(s.whole)}
        {#if s.rest.villages.length}· {@render count(s.rest)}{/if}
      </li>
    {/each}
    {#if unheard.villages.length}<li>{@render count(unheard)}</li>{/if}
  </ul>
  {#if shown}
    <p class="quiet">{shown.means}</p>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="scroll" role="region" tabindex="0" aria-label={shown.title}>
      <table>
        <thead>
          <tr>
            <th scope="col">{say('history.village')}</th>
            <th scope="col">{say('history.township')}</th>
            <th scope="col">{say('month.lacks')}</th>
            <th scope="col">{say('history.n.matters')}</th>
            {#each counted as t (t.id)}<th scope="col">{t.name[chosen.language]}</th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each shown.villages as v, k (k)}
            {const only = $derived({ township: v.township, village: v.name })}
            <tr>
              <th scope="row">{v.name}</th>
              <td>{v.township}</td>
              <td>{v.lacks.map((need) => say(`month.lacks.${need}`)).join(say('month.and')) || '–'}</td>
              <td class="figures"><Count of={listed(sheet, 'matters', v.matters, only, v.name)} {open} /></td>
              {#each counted as t (t.id)}
                <td class="figures"><Count of={listed(sheet, 'tally', v.tallies?.[t.id] ?? 0, { ...only, tally: t.id }, `${v.name} ${t.name[chosen.language]}`)} {open} /></td>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  {/if}
</div>

<style>
  .card {
    margin-top: 18px;
    padding: 14px 22px;
  }
  strong {
    margin-right: 8px;
    font-size: 1.3em;
  }
  button {
    padding: 0 2px;
    background: none;
    font-weight: inherit;
    text-decoration: underline 1px;
    text-underline-offset: 0.2em;
  }
  button[aria-expanded='true'] {
    font-weight: 700;
  }
  table {
    min-width: 0;
    margin-top: 8px;
  }
  th,
  td {
    vertical-align: middle;
  }
  @media print {
    .card {
      margin-top: 4px;
      padding: 0 10px;
      box-shadow: none;
      font-size: 12px;
      line-height: 1.2;
    }
    button {
      min-height: 0;
      color: inherit;
      text-decoration: none;
    }
  }
</style>
