<script lang="ts">
  import CategoryIcon from '../parts/CategoryIcon.svelte';
  import { say } from '../words/words.svelte';
  import type { VillagePage } from './bulletin.svelte';

  // The latest notice, or else the latest answered proposal, as a button that opens all. Its height is fixed, whatever was written.
  const { page, open }: { page: VillagePage; open: () => void } = $props();

  const [notices, proposals] = $derived([page.notices, page.proposals]);
  const count = $derived(notices.length + proposals.length);
</script>

<button type="button" class="tile" onclick={open}>
  <span class="drawing"><CategoryIcon id={notices.length ? 'notice' : 'proposal'} /></span>
  <span class="what">
    <span class="hidden">{say(notices.length ? 'bulletin.notices' : 'bulletin.proposals')}</span>
    {(notices[0] ?? proposals[0])?.words}
  </span>
  {#if count > 1}<span title={say('bulletin.more', { n: count - 1 })}>+{count - 1}</span>{/if}
  ›
</button>

<style>
  button.tile {
    position: relative;
    display: flex;
    align-items: center;
    gap: 10px;
    min-width: 0;
    padding: 4px 12px;
    background: var(--honey-soft);
    text-align: left;
  }
  .drawing {
    display: flex;
    font-size: 0.6em;
  }
  .what {
    flex: 1;
    overflow: hidden;
    font-weight: 700;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
