<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import { whereQuestion } from '../lib/county/unplaced';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { has, policeRoles } from '../lib/session/session.svelte';
  import { say } from '../words/words.svelte';

  // What somebody must read before he sets off: that it is still dangerous there, and that the map may lead him astray.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const said = $derived(i.description?.answers?.[whereQuestion]);
</script>

{#if i.danger && !has(desk.session.person, policeRoles)}<p class="notice danger" role="alert"><strong>{say('caution.danger')}</strong></p>{/if}
{#if i.place_unsure}<p class="notice" role="status">{said ? say('caution.place.said', { said }) : say('caution.place')}</p>{/if}

<style>
  .danger {
    background: var(--g1-soft);
    color: var(--g1);
  }
</style>
