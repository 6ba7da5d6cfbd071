<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import { isClosed } from '../lib/incident/closed';
  import type { Desk } from '../lib/desk/desk.svelte';
  import NearbyList from './NearbyList.svelte';

  // What is near an open incident, on the phone and at the desk. Only a phone has a position of its own.
  const { desk, incident }: { desk: Desk; incident: Shown } = $props();
</script>

{#if !isClosed(incident)}<NearbyList {desk} {incident} here={desk.page === 'patrol' ? desk.own.exact : undefined} />{/if}
