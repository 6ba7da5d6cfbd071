<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Say from '../../parts/Say.svelte';
  import Thread from '../../parts/Thread.svelte';

  // What those who work on the incident said, and the line to answer them, always in sight below the details.
  const { desk, incident }: { desk: Desk; incident: Shown } = $props();
</script>

<div>
  <Thread {desk} {incident} />
  <Say {desk} {incident} />
</div>

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: 10px;
    padding: 10px 20px 12px;
    border-top: 1px solid var(--line);
    background: var(--ground);
    --most: 22vh;
  }
</style>
