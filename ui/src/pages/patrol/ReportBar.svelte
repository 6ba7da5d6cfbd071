<script lang="ts">
  import CategoryIcon from '../../parts/CategoryIcon.svelte';
  import { say } from '../../words/words.svelte';
  import type { Opened } from './phone';

  // A department has documents delivered in place of the red button; its way to an alarm is at the end of the other list.
  const { open, department, delivers }: { open: (what: Opened) => void; department: boolean; delivers: boolean } = $props();
</script>

<nav aria-label={say('phone.report')}>
  <button type="button" onclick={() => open('village')}><span><svg viewBox="0 0 24 24" aria-hidden="true"><path d="M12 5v14M5 12h14" /></svg></span>{say('phone.report.village')}</button>
  {#if !department}<button type="button" class="urgent" onclick={() => open('urgent')}><span><CategoryIcon id="" /></span>{say('phone.report.urgent')}</button>
  {:else if delivers}<button type="button" onclick={() => open('deliver')}><span><CategoryIcon id="assistance" /></span>{say('deliver.button')}</button>{/if}
</nav>

<style>
  nav {
    flex: none;
    display: flex;
    gap: 10px;
    padding: 6px var(--side) var(--side);
  }
  button {
    flex: 1 1 0;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 6px;
    min-height: 60px;
    padding: 0 4px;
    border-radius: 16px;
    font-size: 20px;
    line-height: 1.15;
  }
  span {
    display: flex;
    font-size: 11px;
  }
  svg {
    width: 24px;
    stroke: currentColor;
    stroke-width: 2;
  }
  .urgent {
    background: var(--g1-soft);
    color: var(--g1);
  }
  @media (max-width: 340px) {
    button {
      min-height: 52px;
    }
    span {
      display: none;
    }
  }
</style>
