<script lang="ts">
  import { tick } from 'svelte';
  import type { WarningRow, WarningTotal } from '../../../lib/api/api';
  import { clock } from '../../../lib/time/clock.svelte';
  import { minuteWords } from '../../../words/warning';
  import { say } from '../../../words/words.svelte';
  import Phone from './Phone.svelte';
  import { figure, happened } from './roll';

  // The totals, the villages that need help, and the other villages that have answered.
  const { help, rest, total, villages, move, searched, open }: {
    help: WarningRow[];
    rest: WarningRow[];
    total: WarningTotal | undefined;
    villages: number;
    move: boolean;
    searched: boolean;
    open: (village: string) => void;
  } = $props();

  /** Numbers older than so many ms are marked. */
  const oldAfter = 30 * 60_000;
  const columns = ['to_move', 'moved', 'need_help'] as const;

  let unfolded = $state(false);
  const counts = $derived(move || total !== undefined);
  const restWords = $derived.by(() => {
    const [byHand, uncounted] = [rest.filter((r) => r.answer?.way === 'desk').length, move ? rest.filter((r) => !r.numbers).length : 0];
    return [say('roll.rest', { n: rest.length }), byHand && say('roll.rest.by_hand', { n: byHand }), uncounted && say('roll.rest.uncounted', { n: uncounted })].filter(Boolean).join(' · ');
  });
  const isOld = (at: string): boolean => clock.now - Date.parse(at) > oldAfter;

  async function fold(button: HTMLElement): Promise<void> {
    unfolded = !unfolded;
    await tick();
    button.parentElement?.scrollTo(0, unfolded ? button.offsetTop : 0);
  }
</script>

{#snippet list(rows: WarningRow[], label: string)}
  <ul aria-label={label}>
    {#each rows as r (r.village.id)}
      <li>
        <button type="button" class={['plain row', { counts }]} onclick={() => open(r.village.id)}>
          <span><strong>{r.village.name}</strong> <small class="quiet">{r.village.township}</small></span>
          <span class="quiet about">
            {#if r.numbers?.need_help && r.ring}{r.ring.name} <Phone number={r.ring.phone} />{:else}<span class={{ marked: r.answer?.way === 'desk' }}>{happened(r)}</span>{/if}
            <small>
              {#if r.numbers}<span class={{ marked: isOld(r.numbers.at) }}>{say('roll.numbers.at', { time: minuteWords(r.numbers.at) })}</span>{/if}
              {#if r.numbers?.need_help && r.answer?.way === 'desk'}<span class="marked">{say('roll.by_hand')}</span>{/if}
              {#if r.box === 'cut_off'}<span class="marked">{say('roll.legend.cut_off')}</span>{/if}
            </small>
          </span>
          {#each counts ? columns : [] as c (c)}
            <span class={['figures', { help: c === 'need_help' && r.numbers?.need_help }]}><span class="hidden">{say(`roll.numbers.${c}`)}</span> {r.numbers ? figure(r.numbers[c]) : '–'}</span>
          {/each}
        </button>
      </li>
    {/each}
  </ul>
{/snippet}

{#if counts}
  <section class="total" aria-label={say('roll.total')}>
    <div>
      <h3>{say('roll.total')}</h3>
      <small class="quiet">
        {say('roll.total.villages', { n: total?.villages ?? 0, of: villages })}
        {#if total}· <span class={{ marked: isOld(total.oldest) }}>{say('roll.total.age', { oldest: minuteWords(total.oldest), newest: minuteWords(total.newest) })}</span>{/if}
      </small>
    </div>
    {#each columns as c (c)}
      <p class="figures"><small class="quiet">{say(`roll.numbers.${c}`)}</small> <strong class={{ help: c === 'need_help' && total?.need_help }}>{total ? figure(total[c]) : '–'}</strong></p>
    {/each}
  </section>
{/if}
{#if help.length || rest.length}
  <div class="scroll">
    {#if help.length}
      <div class="card">
        <h3 class="quiet">{say('roll.list.help', { n: help.length })}</h3>
        {@render list(help, say('roll.numbers.need_help'))}
      </div>
    {/if}
    {#if rest.length}
      {#if !searched}<button type="button" class="plain fold" aria-expanded={unfolded} onclick={(e) => fold(e.currentTarget)}>{restWords} <span aria-hidden="true">{unfolded ? '▴' : '▾'}</span></button>{/if}
      {#if unfolded || searched}{@render list(rest, say('roll.legend.answered'))}{/if}
    {/if}
  </div>
{/if}

<style>
  .total,
  .row {
    display: grid;
    align-items: center;
    gap: 0 8px;
    padding: 2px 12px;
    line-height: 1.3;
  }
  .total {
    flex: none;
    grid-template-columns: minmax(0, 1fr) repeat(3, 13%);
    padding-block: 8px;
    border-top: 1px solid var(--line);
  }
  .total h3 {
    font-size: 18px;
  }
  .total strong {
    font-size: 21px;
  }
  .scroll {
    position: relative;
    flex: 1 1 0;
    min-height: 0;
    max-height: max-content;
    overflow-y: auto;
  }
  .scroll h3 {
    padding: 6px 12px 0;
    font-size: 14px;
    font-weight: 400;
  }
  .row {
    grid-template-columns: 19% minmax(0, 1fr);
    width: 100%;
    color: var(--ink);
    font-weight: 400;
    text-align: left;
    overflow-wrap: anywhere;
    outline-offset: -3px;
  }
  .row:hover {
    background: var(--chosen);
  }
  .counts {
    grid-template-columns: 19% minmax(0, 1fr) repeat(3, 13%);
  }
  small {
    display: block;
  }
  .about {
    font-size: 14px;
  }
  .figures {
    text-align: right;
  }
  .help {
    color: var(--g2);
    font-weight: 700;
  }
  .marked {
    color: var(--stale);
  }
  .fold {
    display: flex;
    width: 100%;
    align-items: center;
    justify-content: space-between;
    padding: 4px 12px;
    color: var(--quiet);
    font-weight: 400;
    text-align: left;
    outline-offset: -3px;
  }
  @media (max-width: 1100px) {
    .scroll {
      flex: none;
    }
  }
  @media (max-width: 600px) {
    .total,
    .counts {
      grid-template-columns: repeat(3, minmax(0, 1fr));
    }
    .total > div {
      grid-column: 1 / -1;
    }
    .counts .about {
      grid-column: 2 / -1;
    }
  }
</style>
