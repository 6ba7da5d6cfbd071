<script lang="ts">
  import { say } from '../../words/words.svelte';
  import { wordsIn } from '../../lib/sound/aloud.svelte';
  import { ease } from './ease.svelte';

  // Reads the surrounding card or page aloud, or else the element that the selector `part` finds.
  const { before, part }: { before?: () => void; part?: string } = $props();
  let button = $state<HTMLElement>();

  function read(): void {
    if (ease.aloud.speaking) return ease.aloud.stop();
    const page = part ? document.querySelector(part) : button?.closest('section, [role=dialog], [role=alertdialog]');
    if (!page) return;
    const words = wordsIn(page);
    before?.();
    ease.aloud.say(words);
  }
</script>

{#if ease.large && ease.aloud.voice}
  <button bind:this={button} type="button" class="unsaid" onclick={read}>
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 9.5v5h3.5l5 4v-13l-5 4z" />{#if !ease.aloud.speaking}<path d="M16 9a4.2 4.2 0 0 1 0 6M18.5 6.5a8 8 0 0 1 0 11" />{/if}</svg>
    {say(ease.aloud.speaking ? 'ease.quiet' : 'ease.read')}
  </button>
{/if}

<style>
  button {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    flex: none;
    padding: 0 12px;
    font-size: max(22px, 0.8em);
    white-space: nowrap;
  }
  svg {
    width: 1.4em;
    height: 1.4em;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linejoin: round;
    stroke-linecap: round;
  }
</style>
