<script lang="ts">
  import CategoryIcon from '../parts/CategoryIcon.svelte';
  import { say } from '../words/words.svelte';
  import type { VillagePage } from './bulletin.svelte';

  // The latest notice, or else the latest answered proposal, as a button that opens all. Its height is fixed, whatever was written.
  const { page, open, lines = 1 }: { page: VillagePage; open: () => void; lines?: number } = $props();

  const [notices, proposals] = $derived([page.notices, page.proposals]);
  const count = $derived(notices.length + proposals.length);
</script>

<button type="button" class="tile" onclick={open}>
  <span class="drawing"><CategoryIcon id={notices.length ? 'notice' : 'proposal'} /></span>
  <span class="what">
    <small>{say(notices.length ? 'bulletin.notices' : 'bulletin.proposals')}{count > 1 ? ` · ${say('bulletin.more', { n: count - 1 })}` : ''}</small>
    <strong style:-webkit-line-clamp={lines}>{(notices[0] ?? proposals[0])?.words}</strong>
  </span>
  ›
</button>

<style>
  button.tile {
    flex: var(--headline-flex, none);
    display: flex;
    align-items: center;
    gap: 10px;
    min-width: 0;
    padding: 4px 16px;
    background: var(--honey-soft);
    text-align: left;
  }
  .drawing {
    display: flex;
    font-size: 14px;
  }
  .what {
    flex: 1;
    min-width: 0;
    line-height: 1.25;
  }
  small {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  strong {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    overflow: hidden;
    overflow-wrap: anywhere;
  }
</style>
