<script lang="ts">
  import type { WarningList, WarningRoll } from '../lib/api/api';
  import type { Client } from '../lib/api/client';
  import { reasonOf } from '../words/reason';
  import { minuteWords, warningHeadline } from '../words/warning';
  import { chosen, say } from '../words/words.svelte';

  // The warnings that are kept, to read only: who sent, changed and ended each, and how its villages stand.
  const { client, save }: { client: Client; save: (path: string, name: string) => void } = $props();
  let opened = $state('');
</script>

<p class="quiet">{say('roll.earlier.kept')}</p>
{#await client.get<WarningList>('/v1/warnings') then { warnings }}
  {#each warnings.filter((w) => w.tally) as w (w.id)}
    {const name = $derived(`${w.terms.drill ? say('app.drill') : ''} ${warningHeadline(w)}`.trim())}
    <h2><button type="button" class="plain" aria-expanded={opened === w.id} onclick={() => (opened = opened === w.id ? '' : w.id)}>{minuteWords(w.issued_at)} {name}</button></h2>
    {#await opened === w.id ? client.get<WarningRoll>(`/v1/warnings/${w.id}/roll`) : undefined then roll}
      {#each roll?.changes ?? [] as c, k (k)}<p>{c[chosen.language]}</p>{/each}
      {#if roll}<button type="button" onclick={() => save(`/v1/warnings/${w.id}/roll.xlsx`, `${name}.xlsx`)}>{say('roll.save')}</button>{/if}
      {#each roll?.rows ?? [] as { village, state, lacks_words, answer } (village.id)}
        <p>{village.township} <strong>{village.name}</strong> {say(`roll.legend.${lacks_words ? 'lacking' : state === 'nobody' ? 'silent' : state}`)} <span class="quiet">{answer && say(`roll.way.${answer.way}`, { name: answer.by, time: minuteWords(answer.at) })}</span></p>
      {/each}
    {:catch e}<p role="alert" class="notice">{reasonOf(e)}</p>{/await}
  {/each}
{:catch e}<p role="alert" class="notice">{reasonOf(e)}</p>{/await}
