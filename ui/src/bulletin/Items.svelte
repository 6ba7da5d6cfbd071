<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { BulletinItem } from '../lib/api/api';
  import { clock } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { dayWords } from '../words/phrases';
  import { say } from '../words/words.svelte';
  import type { VillagePage } from './bulletin.svelte';
  import { lastDayWords } from './days';
  import PublicAnswer from './PublicAnswer.svelte';

  // All that stands on a village's page.
  const { desk, page, beside }: { desk: Desk; page: VillagePage; beside?: Snippet<[BulletinItem]> } = $props();

  const day = (at: string): string => dayWords(new Date(at), clock.now);
</script>

{#if page.notices.length}
  <section aria-label={say('bulletin.notices')}>
    <h3>{say('bulletin.notices')}</h3>
    <ul>
      {#each page.notices as item, k (item.id ?? k)}
        <li class="posted">
          <p class="words">{item.words}</p>
          <small>{say('bulletin.span', { from: day(item.at), until: lastDayWords(item.until, clock.now) })}</small>
          {@render beside?.(item)}
        </li>
      {/each}
    </ul>
  </section>
{/if}
{#if page.proposals.length}
  <section aria-label={say('bulletin.proposals')}>
    <h3>{say('bulletin.proposals')}</h3>
    <ul>
      {#each page.proposals as item, k (item.id ?? k)}
        <li>
          <PublicAnswer {desk} words={item.words} code={item.code ?? ''} answer={item.answer ?? ''} />
          <small class="quiet">{say('proposal.answered.on', { day: day(item.at) })}</small>
          {@render beside?.(item)}
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  section,
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
  }
  h3 {
    font-size: 1em;
  }
  li {
    display: grid;
    gap: 6px;
    padding: 12px 16px;
    border-radius: 14px;
    box-shadow: inset 0 0 0 1px var(--line);
  }
  .posted {
    background: var(--honey-soft);
    box-shadow: none;
  }
  p {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  .words {
    font-size: 1.1em;
    font-weight: 700;
  }
</style>
