<script lang="ts">
  import { onMount } from 'svelte';
  import { PageDesks } from '../../lib/desk/pagedesks.svelte';
  import { loadLater } from '../../parts/later.svelte';
  import ReportDesk from './ReportDesk.svelte';

  // A resident's page does without Screen: nobody signs in, and no tone may betray a silent report.
  const pageDesks = new PageDesks('report', null);

  onMount(() => void pageDesks.begin());
  $effect(() => {
    if (pageDesks.desk?.county.known) void loadLater();
  });
</script>

{#if pageDesks.desk}<ReportDesk desk={pageDesks.desk} />{/if}
