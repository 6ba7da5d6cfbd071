<script lang="ts">
  import { say } from '../words/words.svelte';
  import Menu from './Menu.svelte';
  import ThemeChoices from './ThemeChoices.svelte';
</script>

<Menu label={say('theme.title')}>
  {#snippet icon()}
    <svg viewBox="0 0 24 24" aria-hidden="true"><circle cx="12" cy="12" r="8.5" /><path d="M12 3.5a8.5 8.5 0 0 1 0 17z" /></svg>
  {/snippet}
  <ThemeChoices />
</Menu>

<style>
  svg {
    width: 22px;
    height: 22px;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
  }
  path {
    fill: currentColor;
  }
</style>
