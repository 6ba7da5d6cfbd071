<script lang="ts">
  import type { SlipsResponse } from '../../../lib/api/api';
  import QrCode from '../../../parts/QrCode.svelte';
  import { say } from '../../../words/words.svelte';
  import Paper from './Paper.svelte';
  import { lastDay, pagesOf } from './slips';

  // New slips on pages of A4. hive people slips writes the same sheet (cmd/hive/internal/slipsheet).
  const { made, close }: { made: SlipsResponse; close: () => void } = $props();

  /** How many pages are drawn before the browser gets a turn: the codes of a whole county take many seconds. */
  const step = 20;

  const pages = $derived(pagesOf(made));
  const count = $derived(pages.reduce((n, page) => n + page.slips.length, 0));
  let drawn = $state(step);
  const ready = $derived(drawn >= pages.length);

  $effect(() => {
    if (ready) return;
    const next = drawn + step;
    const timer = setTimeout(() => (drawn = next));
    return () => clearTimeout(timer);
  });
</script>

<Paper
  title={say('slips.sheet', { n: count, pages: pages.length })}
  note={ready ? say('slips.sheet.once') : say('slips.sheet.drawing', { n: drawn, pages: pages.length })}
  unprinted={say('slips.unprinted')}
  {ready}
  {close}
>
  {#each pages.slice(0, drawn) as page (page)}
    <section>
      <h2>{say('slips.page', { township: page.village.township, village: page.village.name, n: page.n, of: page.of })}</h2>
      <ul>
        {#each page.slips as slip (slip.person)}
          <li class="slip" data-link={slip.link}>
            <div class="across">
              <p><b class="name">{slip.name}</b> {page.village.name}{slip.phone_end ? ` · ${say('slips.phone', { digits: slip.phone_end })}` : ''}</p>
              <p>{say('slips.invites', { county: made.county })}</p>
            </div>
            <QrCode text={slip.link} label={say('slips.code', { name: slip.name })} />
            <ol>
              <li>{say('slips.step.1')}</li>
              <li>{say('slips.step.2')}</li>
              <li>{say('slips.step.3')}</li>
            </ol>
            <div class="across">
              <p><b>{say('slips.last', { day: lastDay(made.until) })}</b></p>
              <p>{say('slips.once')}</p>
            </div>
          </li>
        {/each}
      </ul>
    </section>
  {/each}
</Paper>

<style>
  /* Black on white in every theme, as printed. */
  section {
    background: #fff;
    color: #000;
    font-size: 10pt;
    line-height: 1.35;
  }
  h2 {
    padding: 1.5mm 0;
    font-size: 1em;
    font-weight: 400;
  }
  ul {
    display: grid;
    grid-template-columns: 1fr 1fr;
  }
  .slip {
    display: grid;
    grid-template-rows: auto 1fr auto;
    grid-template-columns: 38mm minmax(0, 1fr);
    align-items: center;
    min-height: 64mm;
    margin: 0 -1px -1px 0;
    padding: 2mm 4mm 2mm 2mm;
    border: 1px dashed #555;
    overflow-wrap: anywhere;
    break-inside: avoid;
  }
  .across {
    grid-column: 1 / -1;
    padding-left: 3mm;
  }
  .name {
    font-size: 16pt;
  }
  ol {
    padding-left: 5mm;
    list-style: decimal;
  }
  @media screen {
    section {
      max-width: 208mm;
      margin: 18px auto;
      padding: 6mm 10mm 10mm;
      box-shadow: var(--lift);
      content-visibility: auto;
      contain-intrinsic-size: auto 280mm;
    }
  }
  @media screen and (max-width: 760px) {
    section {
      padding: 3mm;
    }
    ul {
      grid-template-columns: 1fr;
    }
  }
  @media print {
    section {
      width: 188mm;
      margin: 0 auto;
    }
    section + section {
      break-before: page;
    }
  }
</style>
