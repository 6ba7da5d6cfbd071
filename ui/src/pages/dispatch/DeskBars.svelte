<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import type { Item } from '../../lib/outbox/item';
  import ChannelBar from '../../parts/ChannelBar.svelte';
  import LinkBar from '../../parts/LinkBar.svelte';
  import MuteBar from '../../parts/MuteBar.svelte';
  import NewsBar from '../../parts/NewsBar.svelte';
  import Notices from '../../parts/Notices.svelte';
  import TeamBars from '../../team/TeamBars.svelte';
  import { say } from '../../words/words.svelte';
  import AnswerBar from './AnswerBar.svelte';
  import FoundBar from './FoundBar.svelte';
  import TroubleStrip from './TroubleStrip.svelte';
  import OwnAnswer from './warning/OwnAnswer.svelte';
  import type { WarningDesk } from './warning/warningdesk.svelte';
  import WarningLine from './warning/WarningLine.svelte';

  // What concerns the whole desk, the gravest first. The bars take their room from the map, so that no row or button moves.
  const { desk, board, opened, show, again }: { desk: Desk; board: WarningDesk; opened: string | undefined; show: (id: string) => void; again: (item: Item) => void } = $props();

  const warnings = $derived(board.unfinished.filter((w) => w.id !== board.shown?.id));
</script>

<div class="bars">
  <MuteBar sound={desk.sound} />
  <LinkBar {desk} />
  {#if desk.trouble}<p role="alert" class="notice">{say('app.trouble', { why: desk.trouble })}</p>{/if}
  <FoundBar {desk} {opened} {show} />
  <AnswerBar {desk} {opened} {show} />
  <Notices {desk} {again} />
  <TeamBars {desk} {opened} {show} />
  <NewsBar {desk} {opened} {show} />
  <ChannelBar {desk} {opened} show={(_, id) => show(id)} />
  {#each board.asking as w (w.id)}<OwnAnswer {desk} {board} warning={w} />{/each}
  {#each board.expiring as w (w.id)}<OwnAnswer {desk} {board} warning={w} expires />{/each}
  {#each warnings as w (w.id)}<WarningLine warning={w} show={() => board.show(w)} />{/each}
  <TroubleStrip county={desk.county} />
</div>

<style>
  .bars {
    flex: none;
    max-height: 75%;
    overflow-y: auto;
  }
  @media (max-width: 1100px) {
    .bars {
      position: sticky;
      bottom: 0;
      z-index: 1400;
      order: 2;
      max-height: 50vh;
    }
  }
</style>
