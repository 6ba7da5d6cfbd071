<script lang="ts">
  import type { UpgradeOrder, UpgradeStation } from '../../../lib/api/api';
  import { Draft } from '../../../lib/outbox/draft.svelte';
  import { chosen, say } from '../../../words/words.svelte';
  import Paged from '../Paged.svelte';
  import { matches } from './rollout.svelte';

  // Chooses the stations that go first.
  const { stations, busy, start }: { stations: UpgradeStation[]; busy: boolean; start: (order: UpgradeOrder) => unknown } = $props();

  const byName = new Intl.Collator('zh').compare;
  const draft = new Draft<{ first: string[]; hold: boolean }>('upgrade', { first: [], hold: false });
  let search = $state('');
  const able = (s: UpgradeStation): boolean => s.group !== 'unable' && s.group !== 'failed';
  // Sorted by place, so that no row moves when a station reports.
  const all = $derived([...stations].sort((a, b) => byName(a.township ?? '', b.township ?? '') || byName(a.name, b.name)));
  const first = $derived(all.filter((s) => able(s) && draft.value.first.includes(s.station)));
  const unreachable = $derived(first.filter((s) => s.state === 'unheard'));
  const names = (list: UpgradeStation[]): string => list.map((s) => s.name).join(say('upgrade.comma'));

  function toggle(id: string, on: boolean): void {
    draft.value.first = [...draft.value.first.filter((s) => s !== id), ...(on ? [id] : [])];
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    void start({ order: 'start', first: first.map((s) => s.station), hold: draft.value.hold });
  }
</script>

<section class="card pane" aria-labelledby="first">
  <h2 id="first">{say('upgrade.first.ask')}</h2>
  <p class="quiet">{say('upgrade.first.hint')}</p>
  <input type="search" aria-label={say('upgrade.search')} placeholder={say('upgrade.search')} bind:value={search} />
  <Paged all={all.filter((s) => matches(s, search))} size={12}>
    {#snippet children(some)}
      <div class="stations">
        {#each some as s (s.station)}
          <label class="choice">
            <input type="checkbox" disabled={!able(s)} checked={first.includes(s)} onchange={(e) => toggle(s.station, e.currentTarget.checked)} />
            <span>
              {s.name} <span class="quiet">{s.township}</span>
              {#if s.state === 'unheard'}<small class="quiet">{say('upgrade.unreachable')}</small>
              {:else if s.group !== 'queued'}<small class="quiet">{s.text[chosen.language]}</small>{/if}
            </span>
          </label>
        {:else}
          <p class="quiet">{say('upgrade.none')}</p>
        {/each}
      </div>
    {/snippet}
  </Paged>
  <form onsubmit={submit}>
    {#if first.length}<p>{say('upgrade.first.chosen', { n: first.length, names: names(first) })}</p>{/if}
    {#if unreachable.length}<p role="alert" class="notice">{say('upgrade.first.unreachable', { names: names(unreachable) })}</p>{/if}
    <label class="choice"><input type="checkbox" bind:checked={draft.value.hold} /> {say('upgrade.hold')}</label>
    <button type="submit" class="act finish" disabled={busy || !first.length}>{say('upgrade.start')}</button>
  </form>
</section>

<style>
  section {
    gap: 12px;
  }
  .stations {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(260px, 100%), 1fr));
    gap: 4px 16px;
  }
  .choice input {
    flex: none;
  }
  small {
    display: block;
  }
</style>
