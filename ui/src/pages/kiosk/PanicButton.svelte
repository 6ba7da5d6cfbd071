<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import HoldButton from '../../parts/HoldButton.svelte';
  import { say } from '../../words/words.svelte';

  // The red button. It promises the police only while they can be reached.
  const { desk, done }: { desk: Desk; done: () => void } = $props();
  const cut = $derived(desk.feed.state === 'up' ? desk.county.policeCutOff : desk.feed.downSince > 0);
</script>

<aside aria-label={say('kiosk.panic')}>
  <HoldButton {done}>
    {#snippet children(holding, tooShort)}
      <span class="word">{say('kiosk.panic')}</span>
      <span class="whom">{say(cut ? 'kiosk.panic.cut' : 'kiosk.panic.police')}</span>
      <span class={['how', { short: tooShort }]}>{say(holding ? 'kiosk.panic.holding' : tooShort ? 'kiosk.panic.short' : 'kiosk.panic.hold')}</span>
    {/snippet}
  </HoldButton>
</aside>

<style>
  aside {
    position: relative;
    z-index: 2200;
    display: flex;
  }
  aside :global(button.hold) {
    flex: 1;
    padding: 0 8px;
    border-radius: 28px;
  }
  .word {
    display: block;
    font-size: 48px;
    line-height: 1.3;
  }
  .whom {
    display: block;
    font-weight: 400;
  }
  .how {
    display: inline-block;
    margin-top: var(--gap, 4px);
    padding: 0.3em 0.7em;
    border-radius: 1.1em;
    background: rgba(255, 255, 255, 0.18);
  }
  .short {
    background: var(--on-panic);
    color: var(--panic);
  }
</style>
