<script lang="ts">
  import type { Desk } from '../../lib/desk.svelte';
  import { say } from '../../words/words.svelte';
  import { insteadOf } from './doors';
  import type { Visit } from './visit.svelte';

  // Leads from a category's form to another category that the same button of the first page stands for.
  const { desk, visit, id }: { desk: Desk; visit: Visit; id: string } = $props();
</script>

{#each insteadOf(id, desk.county.categories) as b (b.id)}
  <button type="button" onclick={() => visit.go(b.to)}>{say('kiosk.instead', { what: b.title })} ›</button>
{/each}
