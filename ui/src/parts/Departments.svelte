<script lang="ts">
  import type { Category, Referral } from '../lib/api/api';
  import { clock } from '../lib/time/clock.svelte';
  import type { Photos } from '../lib/outbox/photos.svelte';
  import { wordedAt } from '../words/former.svelte';
  import { dueWords } from '../words/outcomes';
  import { codeWords } from '../words/phrases';
  import { roleName } from '../words/roles.svelte';
  import { say } from '../words/words.svelte';
  import Photo from './Photo.svelte';
  import Written from './Written.svelte';

  // The departments that deal with an incident: how far each is and, for those who may know, what it replied.
  const { list, category, photos }: { list: readonly Referral[]; category: Category | undefined; photos: Photos } = $props();

  const several = $derived(list.filter((d) => !d.past && d.step !== 'returned').length > 1);
</script>

<ul aria-label={say('refer.title')}>
  {#each list as d, k (k)}
    <li class={{ past: d.past || d.step === 'returned' }}>
      <strong>{roleName(d.department)}</strong>
      {#if several && !d.past && d.step !== 'returned'}<span class="quiet">{say(d.leads ? 'refer.leads' : 'refer.assists')}</span>{/if}
      <span>{d.past ? say('refer.past') : d.withdrawn ? say('refer.withdrawn') : say(`refer.step.${d.unstaffed ? 'unstaffed' : (d.step ?? 'none')}`)}</span>
      {#if d.done}<span>· {codeWords(wordedAt(category, d.at), d.done)}</span>{/if}
      {#if d.by_rules}<span class="quiet">· {say('refer.by_rules')}</span>{/if}
      {#if d.due && !d.past}<p class="quiet">{dueWords(d, clock.now)}</p>{/if}
      {#if d.words}<p><Written text={d.words} /></p>
      {:else if d.reason}<p class="quiet"><Written text={d.reason} /></p>{/if}
      {#if d.evidence?.some((e) => e.sha256 && e.kind !== 'voice')}
        <p class="photos">{#each d.evidence as e, n (n)}{#if e.sha256 && e.kind !== 'voice'}<Photo {photos} hash={e.sha256} />{/if}{/each}</p>
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: 8px;
  }
  .past {
    color: var(--quiet);
  }
  .photos {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin-top: 6px;
  }
</style>
