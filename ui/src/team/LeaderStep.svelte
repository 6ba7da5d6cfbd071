<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import { attentionOf } from '../lib/talk/channel.svelte';
  import { may } from '../lib/incident/decisions';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { say } from '../words/words.svelte';
  import SeenSince from './SeenSince.svelte';
  import type { TeamMap } from './teammap.svelte';

  // The next step of who leads a search on a phone: to divide the ring. Afterwards it is to speak to everybody.
  const { desk, incident: i, map, children }: { desk: Desk; incident: Shown; map: TeamMap; /** small buttons */ children: Snippet } = $props();
</script>

<SeenSince {map} />
<div class="now">
  <p>{i.team?.drawn ? say('team.progress', { n: i.team.searched ?? 0, total: i.team.drawn }) : say('team.divide.why')}</p>
  {@render children()}
</div>
{#if !i.team?.drawn}
  {#if map.trouble}<p class="notice" role="alert">{map.trouble}</p>{/if}
  <button type="button" class="act" disabled={map.dividing} onclick={() => map.divide('anew')}>{say(map.dividing ? 'team.dividing' : 'team.divide')}</button>
{:else}
  <div class="led">
    {#if may(i, 'announced')}<button type="button" class="act" onclick={() => (attentionOf(desk).speaks = i.id)}>{say('channel.announced')}</button>{/if}
    <button type="button" onclick={() => (map.toolsWanted = true)}>{say('team.tools')}</button>
  </div>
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
  .led {
    display: flex;
    gap: 8px;
  }
  .led button {
    flex: 1;
    padding: 4px 8px;
    line-height: 1.2;
  }
  .led .act {
    flex: 2;
    min-height: 56px;
    font-size: 22px;
  }
</style>
