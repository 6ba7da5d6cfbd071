<script lang="ts">
  import { clock } from '../../lib/time/clock.svelte';
  import { isGood } from '../../lib/geo/fix';
  import type { OwnStatus } from '../../lib/duty/ownstatus.svelte';
  import { fixWords } from '../../words/positions';
  import { say } from '../../words/words.svelte';

  // Where this phone's position comes from, how old and exact it is, and what to do if there is none.
  const { own, byHand = false }: {
    own: OwnStatus;
    /** Offers to set the position on the map, which must then pass its taps to own. */
    byHand?: boolean;
  } = $props();

  const good = $derived(isGood(own.fix, clock.now));
  const words = $derived.by(() => {
    if (!own.fix) return say(own.following ? 'report.position.asking' : 'patrol.position.none');
    return say(own.fix.by_hand ? 'patrol.position.tap' : 'patrol.position.gps', { fix: fixWords(own.fix, clock.now) });
  });
  const notice = $derived(own.placing ? say('patrol.position.placing') : own.trouble ? say(`patrol.position.${own.trouble}`) : '');
</script>

<div class="position">
  <p class:quiet={good} class:doubtful={!good}>
    <span aria-live="polite">{notice}</span>
    {#if !notice}{words}{/if}
  </p>
  {#if !own.following && !own.placing && own.trouble !== 'insecure' && (own.duty || !byHand)}
    <button type="button" class="plain" onclick={() => own.follow()}>{say('patrol.position.follow')}</button>
  {/if}
  {#if byHand && own.duty}
    <button type="button" class="plain" onclick={() => (own.placing = !own.placing)}>{say(own.placing ? 'patrol.position.keep' : 'patrol.position.hand')}</button>
  {/if}
</div>

<style>
  .position {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 12px;
    font-size: 13px;
    line-height: 1.3;
  }
  p {
    flex: 1 1 9em;
  }
  .doubtful {
    color: var(--stale);
    font-weight: 700;
  }
  button {
    flex: none;
    padding: 4px 0;
  }
</style>
