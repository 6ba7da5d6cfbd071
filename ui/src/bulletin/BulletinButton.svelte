<script lang="ts">
  import type { Desk } from '../lib/desk/desk.svelte';
  import { has } from '../lib/session/session.svelte';
  import CategoryIcon from '../parts/CategoryIcon.svelte';
  import { say } from '../words/words.svelte';
  import { hasBulletins, noticeRoles } from './who';

  // On the phone of those who look after the village's page.
  const { desk, open }: { desk: Desk; open: () => void } = $props();

  const posts = $derived(has(desk.session.person, noticeRoles));
</script>

{#if hasBulletins(desk) && (posts || has(desk.session.person, ['proposal_group']))}
  <button type="button" aria-haspopup="dialog" onclick={open}><span><CategoryIcon id="notice" /></span> {say(posts ? 'bulletin.open' : 'bulletin.title')}</button>
{/if}

<style>
  button {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 8px;
    width: 100%;
    margin-top: 12px;
  }
  span {
    display: flex;
    font-size: 11px;
  }
</style>
