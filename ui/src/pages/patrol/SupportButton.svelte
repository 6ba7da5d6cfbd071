<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import HoldButton from '../../parts/HoldButton.svelte';
  import { say } from '../../words/words.svelte';

  // Held down, it calls colleagues to where this person is.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  /** Stations that do not list permitted actions accept this one. */
  const may = $derived(i.may?.includes('support_requested') ?? true);

  function call(): void {
    const place = desk.here();
    void desk.do(i.id, { kind: 'support_requested', ...(place ? { place } : {}) });
  }
</script>

{#if may}
  <HoldButton done={call}>
    {#snippet children(holding)}{say('patrol.support')} <small>{say(holding ? 'kiosk.panic.holding' : 'phone.support.hold')}</small>{/snippet}
  </HoldButton>
{/if}

<style>
  small {
    display: inline-block;
  }
  @media (max-width: 340px) {
    small {
      display: block;
    }
  }
</style>
