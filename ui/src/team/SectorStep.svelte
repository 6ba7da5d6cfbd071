<script lang="ts">
  import type { Snippet } from 'svelte';
  import { clock } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { bearing, distance } from '../lib/geo/geo';
  import SentMark from '../parts/SentMark.svelte';
  import { bearingWords, distanceWords } from '../words/phrases';
  import { say } from '../words/words.svelte';
  import type { Searcher } from './searcher.svelte';

  // A searcher's next step, as one button: 我找这一片 → 找完了，没有 → the next offer.
  const { desk, searcher, children }: { desk: Desk; searcher: Searcher; /** small buttons, which give way to Undo */ children?: Snippet } = $props();

  /** Somebody this near to a sector is at it, in metres. */
  const atEdge = 15;

  const { held, sector, undoable, unsent } = $derived(searcher);
  const undoLeft = $derived((clock.now, undoable ? Math.max(1, Math.ceil((undoable.until - Date.now()) / 1000)) : 0));
  /** What he has just reported, for as long as he can undo it or no station has it. */
  const done = $derived.by(() => {
    const [step, name] = undoable ? [undoable.step, undoable.sector.name] : [unsent?.body.step, searcher.nameOf(unsent?.body.sector ?? '')];
    return step === 'searched' || step === 'left' ? say(`team.done.${step}`, { name }) : '';
  });
  const far = $derived.by(() => {
    const [me, to] = [desk.own.exact, searcher.nearest];
    if (!me || !to) return '';
    const metres = distance(me, to);
    return metres < atEdge ? say('team.within') : say('phone.you.far', { distance: distanceWords(metres), bearing: bearingWords(bearing(me, to)) });
  });
  const remark = $derived(held?.searched ? say('team.done.other') : searcher.offer?.shared ? say('team.shared') : '');
  const next = $derived.by(() => {
    if (sector) return held ? 'team.next.searched' : 'team.next.take';
    if (desk.feed.state !== 'up') return 'team.next.offline';
    return searcher.waits ? 'team.next.waits' : 'team.next.none';
  });

  function go(): void {
    if (searcher.settling || !sector) return;
    if (held) searcher.searched(held);
    else searcher.take(sector);
  }
</script>

<div class="now">
  <p>
    <span role="status">
      {#if done}<strong class="done">{done}</strong>{/if}
      {#if sector}<strong>{say(held ? 'team.now.held' : 'team.now.offered', { name: sector.name })}</strong>{/if}
    </span>
    {#if unsent}<SentMark item={unsent} />
    {:else if !done && (far || remark)}<small>{[far, remark].filter(Boolean).join(' · ')}</small>{/if}
  </p>
  {#if undoable}<button type="button" class="plain figures" onclick={() => searcher.undo()}>{say('patrol.undo', { n: undoLeft })}</button>
  {:else}{@render children?.()}{/if}
</div>
<!-- Never disabled: it would lose the focus between two steps. -->
<button type="button" class="next" class:act={sector} aria-disabled={searcher.settling || !sector} onclick={go}>{say(next)}</button>

<style>
  .now {
    display: flex;
    align-items: center;
    gap: 4px;
    min-height: 44px;
    line-height: 1.25;
  }
  p {
    flex: 1;
  }
  strong {
    display: block;
  }
  small {
    font-size: 15px;
  }
  .done {
    color: var(--fine);
  }
  .now > :global(button) {
    flex: none;
    padding: 0 0 0 10px;
  }
  .next {
    min-height: 72px;
    background: var(--panel);
    color: var(--quiet);
    cursor: default;
  }
  .next.act {
    background: var(--act);
    color: var(--on-act);
    font-size: 26px;
    cursor: pointer;
  }
</style>
