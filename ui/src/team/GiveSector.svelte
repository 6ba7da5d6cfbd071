<script lang="ts">
  import type { Desk } from '../lib/desk/desk.svelte';
  import { isUnsent, sentTo } from '../lib/duty/ownactions';
  import type { Match } from './people';

  // Asks somebody to search a free sector.
  const { desk, incident, match, label }: { desk: Desk; incident: string; match: Match; label: string } = $props();

  const unsent = $derived(sentTo(desk, incident, ['sector_given']).some((item) => isUnsent(item) && item.body.person === match.person));
</script>

<button type="button" class="plain" disabled={unsent} onclick={() => void desk.do(incident, { kind: 'sector_given', sector: match.sector.id, person: match.person })}>{label}</button>

<style>
  button {
    flex: none;
    padding: 0 4px;
  }
</style>
