<script lang="ts">
  import { clock } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import SentMark from '../parts/SentMark.svelte';
  import { say } from '../words/words.svelte';
  import type { Searcher } from './searcher.svelte';

  // A searcher's next step, as one button: 我找这一片 → 找完了，没有 → the next offer.
  const { desk, searcher, size = 'big', taken }: { desk: Desk; searcher: Searcher; /** its class in StepBar */ size?: string; /** he has taken a sector */ taken?: () => void } = $props();

  const { held, sector, undoable, unsent } = $derived(searcher);
  const undoLeft = $derived((clock.now, undoable ? Math.max(1, Math.ceil((undoable.until - Date.now()) / 1000)) : 0));
  /** What he has just reported, for as long as he can undo it or no station has it. */
  const done = $derived.by(() => {
    const [step, name] = undoable ? [undoable.step, undoable.sector.name] : [unsent?.body.step, searcher.nameOf(unsent?.body.sector ?? '')];
    return step === 'searched' || step === 'left' ? say(`team.done.${step}`, { name }) : '';
  });
  const next = $derived.by(() => {
    if (sector) return held ? 'team.next.searched' : 'team.next.take';
    if (desk.feed.state !== 'up') return 'team.next.offline';
    return searcher.waits ? 'team.next.waits' : 'team.next.none';
  });

  function go(): void {
    if (searcher.settling || !sector) return;
    if (held) return searcher.searched(held);
    searcher.take(sector);
    taken?.();
  }
</script>

{#if done || unsent || undoable}
  <p>
    <span><strong role="status">{done}</strong> {#if unsent}<SentMark item={unsent} />{/if}</span>
    {#if undoable}<button type="button" class="plain figures" onclick={() => searcher.undo()}>{say('patrol.undo', { n: undoLeft })}</button>{/if}
  </p>
{/if}
<!-- Never disabled: it would lose the focus between two steps. -->
<button type="button" class={[size, { act: sector, idle: !sector }]} aria-disabled={searcher.settling || !sector} onclick={go}>{#if sector}{say(next)}{:else}<small>{say(next)}</small>{/if}</button>

<style>
  strong {
    color: var(--fine);
  }
  .idle {
    background: var(--panel);
    color: var(--quiet);
    cursor: default;
  }
</style>
