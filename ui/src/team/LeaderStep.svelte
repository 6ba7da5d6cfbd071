<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Shown } from '../lib/api';
  import { say } from '../words/words.svelte';
  import type { TeamMap } from './teammap.svelte';

  // The next step of who leads a search on a phone: to divide the ring. Afterwards he has no big button, and the map has the room.
  const { incident: i, map, children }: { incident: Shown; map: TeamMap; /** small buttons */ children: Snippet } = $props();
</script>

<div class="now">
  <p>{i.team?.drawn ? say('team.progress', { n: i.team.searched ?? 0, total: i.team.drawn }) : say('team.divide.why')}</p>
  {@render children()}
</div>
{#if !i.team?.drawn}
  {#if map.trouble}<p class="notice" role="alert">{map.trouble}</p>{/if}
  <button type="button" class="act" disabled={map.dividing} onclick={() => map.divide('anew')}>{say(map.dividing ? 'team.dividing' : 'team.divide')}</button>
{/if}

<style>
  .now {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  .now p {
    flex: 1;
    font-weight: 700;
    line-height: 1.25;
  }
  .now > :global(button) {
    flex: none;
    padding: 0 0 0 10px;
  }
  .act {
    min-height: 72px;
    font-size: 26px;
  }
</style>
