<script lang="ts">
  import type { Place } from '../../lib/api/api';
  import type { County } from '../../lib/county/county.svelte';
  import { spotWords } from '../../words/lastseen';
  import { headingWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { placesAround, quarters } from './whereabouts';

  // Four directions around a place, each with what lies that way: people know the next village better than where north is.
  const { county, from, choose }: { county: County; from: Place; choose: (heading: string) => void } = $props();

  const places = $derived(placesAround(county, from));
</script>

<div>
  {#each quarters as q (q)}
    {const place = $derived(places[q])}
    <button type="button" style:grid-area={q} onclick={() => choose(q)}><strong>{headingWords(q)}</strong> {#if place}<span>{say('receipt.towards', { place })}</span>{/if}</button>
  {/each}
  <p class="quiet">
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M12 21s-7-6.2-7-11a7 7 0 0 1 14 0c0 4.8-7 11-7 11Z" /><circle cx="12" cy="10" r="2.5" /></svg>
    <span>{spotWords(from, county.gridName)}</span>
  </p>
</div>

<style>
  div {
    flex: 1;
    display: grid;
    grid-template-areas: '. n .' 'w here e' '. s .';
    grid-template-rows: repeat(3, 1fr);
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 8px;
    max-height: 480px;
  }
  button,
  p {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0 8px;
    padding: 0 4px;
    font-weight: 400;
    line-height: 1.1;
  }
  strong {
    font-size: var(--title);
  }
  span {
    max-height: 2.2em;
    overflow: hidden;
    font-size: var(--least);
  }
  :global(html[lang='en']) strong {
    font-size: 1em;
  }
  :global(html[lang='en']) button {
    flex-direction: column;
  }
  p {
    grid-area: here;
  }
  svg {
    flex: none;
    width: 1.1em;
    fill: none;
    stroke: var(--g1);
    stroke-width: 2;
  }
  /* The names need the room of the middle. */
  @media (max-width: 600px) {
    div {
      grid-template-areas: '. n n .' 'w w e e' '. s s .';
      grid-template-columns: repeat(4, minmax(0, 1fr));
      gap: 4px;
      max-height: 240px;
    }
    button {
      gap: 0 4px;
      padding: 0 2px;
    }
    p {
      display: none;
    }
  }
</style>
