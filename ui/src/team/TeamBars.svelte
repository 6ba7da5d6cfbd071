<script lang="ts">
  import type { Desk } from '../lib/desk/desk.svelte';
  import LeadBar from './LeadBar.svelte';
  import { syncStored } from '../lib/duty/ownsector';
  import SectorBar from './SectorBar.svelte';

  // What one person must learn of his teams, whatever the page shows. It also keeps a phone's stored sector up to date.
  const { desk, opened, show }: { desk: Desk; /** the incident on the screen */ opened: string | undefined; show: (id: string) => void } = $props();

  const led = $derived([...desk.county.incidents.values()].filter((i) => i.team));
  const phone = $derived(desk.page === 'patrol');

  $effect(() => {
    if (phone) syncStored(desk);
  });
</script>

{#each led as i (i.id)}
  {const open = $derived(i.id === opened ? undefined : () => show(i.id))}
  <LeadBar {desk} incident={i} {open} />
  {#if phone}<SectorBar {desk} incident={i} {open} />{/if}
{/each}
