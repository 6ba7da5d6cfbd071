<script lang="ts">
  import type { Snippet } from 'svelte';
  import { shareBars } from './bars.svelte';

  // One place for all the bars inside it. They stay mounted, so their tones and timers run while another has its turn.
  // into: the bars are moved to this element, so that they keep their state when the screen around them changes.
  const { into, children }: { into?: HTMLElement | undefined; children: Snippet } = $props();

  /** How long a bar stands before the next has its turn, in ms. */
  const turn = 6_000;

  const bars = shareBars();
  /** A bar is not taken from under a finger or a key. */
  let touches = $state(0);

  $effect(() => {
    void [bars.shown, touches];
    if (bars.all.length < 2) return;
    const timer = setTimeout(() => bars.pass(), turn);
    return () => clearTimeout(timer);
  });
</script>

<div class="place">
  <div class="bars" role="presentation" onpointerdowncapture={() => touches++} onkeydowncapture={() => touches++} {@attach (box) => into?.append(box)}>{@render children()}</div>
</div>

<style>
  .place {
    display: contents;
  }
  .bars {
    flex: none;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
</style>
