<script lang="ts">
  import { tick } from 'svelte';
  import type { RuleOffer } from '../../../lib/api/api';
  import { chosen, say } from '../../../words/words.svelte';
  import type { RulesDraft } from './rulesdraft.svelte';

  // The changes that this release offers and the county's rules lack. An answer is an edit like any other.
  const { draft, offers, close }: { draft: RulesDraft; offers: RuleOffer[]; close: () => void } = $props();

  const uid = $props.id();
  const answer = (o: RuleOffer): string | undefined => draft.unsaved.edits.find((e) => e.section === 'offers' && e.row === o.id)?.do;
  const earlier = $derived(offers.filter((o) => o.state === 'declined' && !answer(o)));

  async function give(o: RuleOffer, verb?: 'take' | 'decline'): Promise<void> {
    await draft.answer(o.id, verb);
    await tick();
    document.getElementById(`${uid}-${o.id}`)?.focus(); // the button that was pressed is gone
  }
</script>

{#snippet card(o: RuleOffer)}
  <section class="card" aria-labelledby="{uid}-{o.id}">
    <h3 id="{uid}-{o.id}" tabindex="-1">{o.title[chosen.language]}</h3>
    {#each o.does as line, k (k)}<p class={{ quiet: k > 0 }}>{line[chosen.language]}</p>{/each}
    {#if o.warning}<p class="notice">{o.warning[chosen.language]}</p>{/if}
    <div class="buttons">
      {#if answer(o)}
        <strong>{say(answer(o) === 'take' ? 'offers.taken' : 'offers.declining')}</strong>
        <button type="button" class="plain" onclick={() => give(o)}>{say('offers.back')}</button>
      {:else}
        <button type="button" class="take" onclick={() => give(o, 'take')}>{say('offers.take')}</button>
        {#if o.state === 'open'}<button type="button" class="plain" onclick={() => give(o, 'decline')}>{say('offers.decline')}</button>{/if}
      {/if}
    </div>
  </section>
{/snippet}

<article>
  <div class="head">
    <button type="button" class="back" onclick={close}>{say('app.back')}</button>
    <h2 tabindex="-1">{say('offers.title')}</h2>
  </div>
  <p class="quiet">{say('offers.about')}</p>
  {#each offers.filter((o) => !earlier.includes(o)) as o (o.id)}{@render card(o)}{/each}
  {#if earlier.length}
    <details>
      <summary>{say('offers.declined', { n: earlier.length })}</summary>
      <div class="earlier">{#each earlier as o (o.id)}{@render card(o)}{/each}</div>
    </details>
  {/if}
</article>

<style>
  article,
  .earlier {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 14px;
    max-width: 900px;
  }
  .head,
  .buttons {
    display: flex;
    align-items: center;
    gap: 12px;
  }
  h2 {
    font-size: 1.25em;
  }
  h3 {
    font-size: 1.05em;
  }
  h2:focus-visible,
  h3:focus-visible {
    outline: none;
  }
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    padding: 16px 18px;
  }
  strong {
    color: var(--fine);
  }
  .buttons button {
    flex: none;
  }
  .take {
    min-width: 120px;
  }
  summary {
    padding: 12px 0;
    color: inherit;
  }
  @media (min-width: 801px) {
    .back {
      display: none;
    }
  }
</style>
