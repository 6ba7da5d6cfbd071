<script lang="ts">
  import { say } from '../words/words.svelte';

  // Light, dark, or as the device. public/theme.js applies and stores the choice, because it has to run before this code.
  const choices = ['light', 'dark', 'device'] as const;
  let chosen = $state(document.documentElement.dataset['themeChoice']);

  function choose(choice: string): void {
    chosen = choice;
    window.dispatchEvent(new CustomEvent('hive-theme', { detail: choice }));
  }
</script>

{#each choices as choice (choice)}
  <button type="button" aria-pressed={chosen === choice} onclick={() => choose(choice)}>{say(`theme.${choice}`)}</button>
{/each}
