<script lang="ts">
  import { clock } from '../../lib/time/clock.svelte';
  import { isGood } from '../../lib/geo/fix';
  import type { OwnStatus } from '../../lib/duty/ownstatus.svelte';
  import { fixWords } from '../../words/positions';
  import { say } from '../../words/words.svelte';

  // Says what to do while this phone's position is missing or doubtful. A good one is only for screen readers.
  const { own }: { own: OwnStatus } = $props();

  const good = $derived(isGood(own.fix, clock.now));
  const words = $derived.by(() => {
    if (!own.fix) return say(own.following && !own.lost ? 'report.position.asking' : 'patrol.position.none');
    return say(own.fix.by_hand ? 'patrol.position.tap' : 'patrol.position.gps', { fix: fixWords(own.fix, clock.now) });
  });
  const notice = $derived(own.placing ? say('patrol.position.placing') : own.trouble ? say(`patrol.position.${own.trouble}`) : '');
</script>

<div class={{ hidden: good && own.following && !notice }}>
  <p class={{ quiet: good, doubtful: !good }}>
    <span aria-live="polite">{notice}</span>
    {#if !notice}{words}{/if}
  </p>
  {#if own.placing}<button type="button" class="plain" onclick={() => (own.placing = false)}>{say('patrol.position.keep')}</button>
  {:else if !own.following && own.trouble !== 'insecure'}<button type="button" class="plain" onclick={() => own.follow()}>{say('patrol.position.follow')}</button>{/if}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 12px;
    padding: 0 4px;
    line-height: 1.3;
  }
  p {
    flex: 1 1 12em;
  }
  .doubtful {
    color: var(--stale);
  }
  button {
    padding: 4px 0;
  }
</style>
