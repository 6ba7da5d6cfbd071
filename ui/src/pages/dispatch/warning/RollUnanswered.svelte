<script lang="ts">
  import type { WarningRow } from '../../../lib/api/api';
  import { say, sayName } from '../../../words/words.svelte';
  import Phone from './Phone.svelte';
  import { happened, isSilent, nextByHand, type ByHand } from './roll';

  // The villages that have not answered, or lack the words. None is ever folded away.
  const { silent, calling, open, note }: {
    silent: WarningRow[];
    calling: WarningRow[];
    open: (village: string) => void;
    /** Absent once the warning is over. */
    note: ((row: WarningRow, what: ByHand) => void) | undefined;
  } = $props();

  const urgent = $derived(silent.find((r) => nextByHand(r) === 'send'));
</script>

{#snippet list(rows: WarningRow[], label: string)}
  <ul aria-label={label}>
    {#each rows as r (r.village.id)}
      {const next = $derived(nextByHand(r))}
      <li>
        <button type="button" class="plain village" onclick={() => open(r.village.id)}>
          <span><strong class={{ silent: isSilent(r) }}>{r.village.name}</strong> <small class="quiet">{r.village.township}</small></span>
          <span>
            {happened(r)}
            <small>
              {#if r.lacks_words}<span class="badge g2">{say('roll.legend.lacking')}</span>{/if}
              {#if r.box === 'cut_off'}<span class="cut">{say('roll.legend.cut_off')}</span>{/if}
              {#if r.loudspeaker}<span class="quiet">{say('roll.loudspeaker')}</span>{/if}
            </small>
          </span>
        </button>
        <p>
          {#if r.ring}{sayName('role', r.ring.role)} <strong>{r.ring.name}</strong> <small><Phone number={r.ring.phone} /></small>
          {:else}<span class="quiet">{say('roll.no_ring')}</span>{/if}
        </p>
        {#if note}<button type="button" class={r === urgent ? 'act' : 'plain'} aria-label="{say(`roll.hand.${next}`)} {r.village.name}" onclick={() => note(r, next)}>{say(`roll.hand.${next}`)}</button>{/if}
      </li>
    {/each}
  </ul>
{/snippet}

<div>
  {#if silent.length}{@render list(silent, say('roll.list.silent'))}{/if}
  {#if calling.length}
    <h3 class="quiet">{say(note ? 'roll.list.calling' : 'roll.list.calling.over', { n: calling.length })}</h3>
    {@render list(calling, say('roll.legend.calling'))}
  {/if}
</div>

<style>
  div {
    flex: 2 1 0;
    min-height: 0;
    max-height: max-content;
    overflow-y: auto;
  }
  h3 {
    padding: 6px 12px 2px;
    font-size: 14px;
    font-weight: 400;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 26% 7em;
    align-items: center;
    gap: 0 8px;
    border-radius: 14px;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  li:hover {
    background: var(--panel);
  }
  button {
    padding: 4px 6px;
    outline-offset: -3px;
  }
  .village {
    display: grid;
    grid-template-columns: 34% minmax(0, 1fr);
    align-items: center;
    gap: 8px;
    min-height: 52px;
    padding-left: 12px;
    color: var(--ink);
    font-weight: 400;
    text-align: left;
  }
  .village strong {
    font-size: 16px;
  }
  small {
    display: block;
  }
  .silent {
    color: var(--g1);
  }
  .cut {
    color: var(--stale);
    font-weight: 700;
  }
  @media (max-width: 1100px) {
    div {
      flex: none;
    }
  }
  @media (max-width: 600px) {
    li {
      grid-template-columns: minmax(0, 1fr) 7em;
      padding-bottom: 6px;
    }
    .village {
      grid-column: 1 / -1;
    }
    p {
      padding-left: 12px;
    }
  }
</style>
