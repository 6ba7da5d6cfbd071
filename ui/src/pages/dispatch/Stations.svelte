<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Age from '../../parts/Age.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { say } from '../../words/words.svelte';

  // The county's stations, the lost ones first.
  const { desk, close }: { desk: Desk; close: () => void } = $props();

  const stations = $derived([...desk.county.stations].sort((a, b) => Number(a.alive) - Number(b.alive)));
</script>

<Dialog title={say('dispatch.stations')} {close}>
  <ul>
    {#each stations as s (s.id)}
      <li>
        {s.name}
        {#if s.alive}<span class="quiet">{say('dispatch.station.alive')}</span>
        {:else}<strong>{say('dispatch.station.dead')} <Age at={s.seen_at} bare /></strong>{/if}
      </li>
    {/each}
  </ul>
</Dialog>

<style>
  li {
    display: flex;
    justify-content: space-between;
    padding: 8px 0;
    border-top: 1px solid var(--line);
  }
  strong {
    color: var(--stale);
  }
</style>
