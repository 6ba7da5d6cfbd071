<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';
  import { say } from '../../words/words.svelte';
  import type { VillagePage } from '../../bulletin/bulletin.svelte';
  import Items from '../../bulletin/Items.svelte';

  // The village's page, at a kiosk and on a resident's phone.
  const { desk, visit, page }: { desk: Desk; visit: Visit; page: VillagePage } = $props();
</script>

<Sheet title={say('bulletin.title')} close={visit.home}>
  <Items {desk} {page} />
  {#if page.empty}<p class="quiet">{say('bulletin.empty')}</p>{/if}
  {#if desk.county.category('proposal')}
    <button type="button" class="unsaid" onclick={() => visit.go({ at: 'report', category: 'proposal' })}>{say('bulletin.propose')}</button>
  {/if}
</Sheet>
