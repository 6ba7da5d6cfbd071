<script lang="ts">
  import type { VillagePage } from '../../bulletin/bulletin.svelte';
  import Headline from '../../bulletin/Headline.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Bar from '../../parts/Bar.svelte';
  import { sharedBars } from '../../parts/bars.svelte';
  import LinkBar from '../../parts/LinkBar.svelte';
  import MuteBar from '../../parts/MuteBar.svelte';
  import { say } from '../../words/words.svelte';
  import Ongoing from './Ongoing.svelte';
  import type { Visit } from './visit.svelte';

  // What takes turns in the kiosk's one bar. While nothing does, a line keeps the place, so that a new alarm moves no button.
  const { desk, visit, page }: { desk: Desk; visit: Visit; page: VillagePage } = $props();
  const bars = sharedBars();
  const news = $derived(visit.front.at === 'home' && !page.empty);
</script>

<LinkBar {desk} />
<MuteBar sound={desk.sound} mutable={false} />
<Ongoing {desk} {visit} />
{#if desk.trouble && desk.feed.state === 'up'}<Bar kind="stale" rank="cut" role="alert"><span>{say('app.trouble', { why: desk.trouble })}</span></Bar>{/if}
{#if !bars?.shown}
  <div>
    {#if news}<Headline {page} open={() => visit.go({ at: 'bulletin' })} />{/if}
    <small class="quiet">{say(news ? 'kiosk.beside' : 'start.beside')}</small>
  </div>
{/if}

<style>
  div {
    display: flex;
    align-items: center;
    gap: var(--gap, 8px);
    min-height: 64px;
    line-height: 1.1;
  }
  div :global(button) {
    flex: 1 1 0;
  }
</style>
