<script lang="ts">
  import type { Desk } from '../lib/desk/desk.svelte';
  import { newID } from '../lib/browser/ids';
  import { say } from '../words/words.svelte';

  // Takes an item off a village's page. It asks first, because that is for good.
  const { desk, village, id }: { desk: Desk; village: string; id: string } = $props();

  let asking = $state(false);

  function withdraw(): void {
    asking = false;
    void desk.outbox.put(newID(), `/v1/bulletins/${village}/items/${id}/withdrawal`, { kind: 'published' });
  }
</script>

<span>
  {#if asking}<button type="button" class="act" onclick={withdraw}>{say('bulletin.withdraw.yes')}</button>{/if}
  <button type="button" onclick={() => (asking = !asking)}>{say(asking ? 'bulletin.withdraw.no' : 'bulletin.withdraw')}</button>
</span>

<style>
  span {
    display: flex;
    justify-content: flex-end;
    gap: 8px;
  }
</style>
