<script lang="ts">
  import { onDestroy, type Snippet } from 'svelte';

  /** How long the button has to be held, in ms. */
  const holdFor = 1500;
  /** How long the button says that it was let go too early, in ms. */
  const hintFor = 6000;

  const {
    done,
    children,
  }: { done: () => void; children: Snippet<[holding: boolean, tooShort: boolean]> } = $props();

  // Only the person who holds the button can release it early: a dialog that opens, a change of focus, or a repaint must
  // not.
  /** The pointer id that holds it, or the keyboard. */
  let by = $state<number | 'key'>();
  let tooShort = $state(false);
  let timer: ReturnType<typeof setTimeout> | undefined;

  function press(how: number | 'key'): void {
    if (by !== undefined) return;
    by = how;
    tooShort = false;
    clearTimeout(timer);
    timer = setTimeout(() => {
      by = undefined;
      done();
    }, holdFor);
  }

  function release(how: number | 'key'): void {
    if (by !== how) return;
    clearTimeout(timer);
    by = undefined;
    tooShort = true;
    timer = setTimeout(() => (tooShort = false), hintFor);
  }

  function down(e: PointerEvent): void {
    if (e.button === 0) press(e.pointerId);
  }

  // Space and Enter repeat while held; only the first event counts.
  function keydown(e: KeyboardEvent): void {
    if (e.key !== ' ' && e.key !== 'Enter') return;
    e.preventDefault();
    if (!e.repeat) press('key');
  }

  function keyup(e: KeyboardEvent): void {
    if (e.key === ' ' || e.key === 'Enter') release('key');
  }

  onDestroy(() => clearTimeout(timer));
</script>

<svelte:window
  onkeyupcapture={keyup}
  onpointerupcapture={(e) => release(e.pointerId)}
  onpointercancelcapture={(e) => release(e.pointerId)}
  onblur={() => release('key')}
/>

<button
  type="button"
  class={['hold', { holding: by !== undefined }]}
  onpointerdown={down}
  onkeydown={keydown}
  oncontextmenu={(e) => e.preventDefault()}
>
  <span class="fill" aria-hidden="true"></span>
  <span class="face">{@render children(by !== undefined, tooShort)}</span>
</button>

<style>
  .hold {
    position: relative;
    overflow: hidden;
    background: var(--panic);
    color: var(--on-panic);
    font-weight: 700;
    user-select: none;
    -webkit-user-select: none;
    -webkit-touch-callout: none;
    touch-action: none;
  }
  .fill {
    position: absolute;
    top: 0;
    bottom: 0;
    left: 0;
    width: 100%;
    background: rgba(0, 0, 0, 0.35);
    transform: scaleX(0);
    transform-origin: left;
  }
  .holding .fill {
    transform: scaleX(1);
    transition: transform 1.5s linear;
  }
  .face {
    position: relative;
    display: block;
  }
  @media (prefers-reduced-motion: reduce) {
    .holding {
      box-shadow: inset 0 0 0 6px var(--ink);
    }
  }
</style>
