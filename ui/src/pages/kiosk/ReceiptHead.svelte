<script lang="ts">
  import { numberOf, readable } from '../../lib/incident/number';
  import { say } from '../../words/words.svelte';
  import { callsNobody, type Headline } from './headline';
  import type { Reported } from './reported.svelte';

  // The receipt's first card: whether the police have it, who is coming, the numbers to ring, and the report's own number.
  const { r, id, headline, what }: { r: Reported; /** the incident whose number is shown */ id: string | undefined; headline: Headline; what: string } = $props();

  const dials = $derived(r.desk.page === 'report');
  const services = $derived(headline.unsent || r.ringing ? r.uncalled : []);
  const urge = $derived(!r.alarm || callsNobody(r.incident, r.item) ? 'receipt.call.urgent' : headline.tone === 'trouble' ? 'receipt.call.now' : 'receipt.call.too');
  const pin = $derived(r.call?.sealed ? '' : r.call?.pin);
  const keep = $derived.by(() => {
    if (pin) return 'receipt.keep.secret';
    if (r.category?.sealed) return 'receipt.keep.sealed';
    return r.call && pin === undefined ? 'receipt.keep' : 'receipt.keep.pin';
  });
</script>

<header class="card {headline.tone}">
  <div class="state">
    <h2 id="receipt" aria-live="polite">{headline.title}</h2>
    <p class="more">{#if headline.officer}<strong>{headline.officer}</strong>{/if} {headline.more}</p>
    {#if services.length}
      <p class="call">
        <span>{say(urge)}</span>
        {#each services as s (s)}
          {#if dials}<a class="service figures" href="tel:{s}" title={say(`service.${s}`)}>{s}</a>
          {:else}<strong class="service figures" title={say(`service.${s}`)}>{s}</strong>{/if}
        {/each}
      </p>
    {/if}
  </div>
  <!-- Two lines in every state, so that no button below moves when somebody answers or the PIN goes. -->
  <div class="facts">
    <p class={{ hidden: headline.coming }}>{what}{#if pin && !r.alarm && !dials}<strong class="note">{say('receipt.note')}</strong>{/if}</p>
    {#if headline.coming}<p><span aria-live="polite">{headline.coming}</span>{headline.nearest}</p>{/if}
    {#if id}
      <p class="quiet own">
        <span class="number">{say('book.number')} <strong class="figures">{readable(numberOf(id))}</strong></span>
        <span>
          {#if pin}<span class="pin unsaid">{say('book.pin')} <strong class="figures">{pin}</strong></span>{/if}
          <span class="keep">{say(keep)}</span>
        </span>
      </p>
    {/if}
  </div>
</header>

<style>
  header {
    flex: none;
    overflow: hidden;
  }
  .state {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-content: center;
    min-height: 130px;
    padding: 8px 28px;
    background: var(--chosen);
  }
  .trouble .state {
    background: var(--stale-ground);
    color: var(--stale-ink);
  }
  .fine .state {
    background: var(--fine-soft);
  }
  .fine h2 {
    color: var(--fine);
  }
  h2 {
    align-self: end;
    font-size: var(--title);
    line-height: 1.25;
  }
  .more {
    grid-row: 2;
    line-height: 1.3;
  }
  .call {
    display: grid;
    grid-area: 1 / 2 / 3;
    align-content: center;
    justify-items: center;
    margin-left: 12px;
    line-height: 1.15;
  }
  .service {
    font-size: 56px;
    font-weight: 700;
    line-height: 1;
  }
  .service + .service {
    font-size: 1em;
  }
  .facts {
    padding: 10px 28px;
    line-height: 1.35;
  }
  .note {
    margin-left: 0.8em;
    font-size: var(--least);
  }
  .own {
    display: flex;
    flex-wrap: wrap;
    column-gap: 0.8em;
    font-size: var(--least);
  }
  .own strong {
    color: var(--ink);
  }
  @media (max-width: 600px) {
    .state {
      min-height: 0;
      padding: 6px 10px;
    }
    h2 {
      grid-column: 1 / -1;
    }
    .call {
      display: flex;
      grid-area: 3 / 1 / 4 / 3;
      align-items: center;
      margin: 0 0 -6px;
    }
    .service,
    .service + .service {
      padding: 6px 8px;
      font-size: 32px;
    }
    .facts {
      padding: 4px 10px;
      line-height: 1.25;
    }
  }
  @media (max-width: 600px) and (min-width: 340px) and (min-height: 600px) {
    header {
      --title: 26px;
    }
    .state,
    .facts {
      padding: 12px 14px;
    }
  }
</style>
