<script lang="ts">
  import type { Desk } from '../lib/desk/desk.svelte';
  import { say } from '../words/words.svelte';

  // The connection's state, for screen readers. Sighted users see nothing while all is well, and LinkBar when it is not.
  const { desk }: { desk: Desk } = $props();

  const { state } = $derived(desk.feed);
</script>

<span class="hidden" role="status" aria-live="off" data-station={desk.feed.state === 'up' ? desk.county.station : undefined}>{say(state === 'up' ? 'link.up' : state === 'connecting' ? 'link.connecting' : 'link.down')}</span>
