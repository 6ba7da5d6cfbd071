<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Photo from '../../parts/Photo.svelte';
  import Written from '../../parts/Written.svelte';
  import { doneWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { progressWords } from '../../lib/county/delivery';

  // What became of a request: the steps with what proves them, such as the receipt of a document.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const category = $derived(desk.county.category(i.category));
  /** What was sent beside the steps. */
  const more = $derived((i.evidence ?? []).filter((e) => e.sha256 && e.kind !== 'voice' && !i.steps?.some((s) => s.evidence?.some((x) => x.sha256 === e.sha256))));
</script>

<section aria-label={say('deliver.mine')}>
  <p role="status"><strong>{progressWords(i, category)}</strong></p>
  {#each i.steps ?? [] as s (s.at + s.step)}
    {const [what, result] = $derived(doneWords(category, s))}
    <div>
      <p>
        {what}
        {#if s.result}· <strong>{result}</strong>{/if}
        <span class="quiet figures">{timeOf(s.at, clock.now)}</span>
      </p>
      {#if s.words}<p><Written text={s.words} /></p>{/if}
      {#if s.evidence?.some((e) => e.sha256 && e.kind !== 'voice')}
        <p class="photos" role="group" aria-label={say('deliver.receipt')}>{#each s.evidence as e, n (n)}{#if e.sha256 && e.kind !== 'voice'}<Photo photos={desk.photos} hash={e.sha256} />{/if}{/each}</p>
      {/if}
    </div>
  {/each}
  {#if more.length}<p class="photos">{#each more as e, n (n)}{#if e.sha256 && e.kind !== 'voice'}<Photo photos={desk.photos} hash={e.sha256} />{/if}{/each}</p>{/if}
</section>

<style>
  section {
    display: grid;
    gap: 12px;
  }
  .photos {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
