<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { say } from '../../words/words.svelte';
  import { isNeverRung } from './phone';
  import { isOffline } from './sharing';

  // The first page's header. The switch says "on duty" only while an alarm would really ring.
  const { desk, count, whose }: { desk: Desk; count: number; whose: () => void } = $props();

  const state = $derived.by(() => {
    if (!desk.own.duty) return 'off';
    if ((clock.now, isOffline(desk))) return 'offline';
    return desk.sound.unheard ? 'unheard' : 'on';
  });
</script>

<header>
  <h1>
    <button type="button" class="plain" aria-haspopup="dialog" onclick={whose}>
      <span>{desk.session.person?.name}</span><svg class="quiet" viewBox="0 0 24 24" aria-hidden="true"><path d="m6 9 6 6 6-6" /></svg>
    </button>
  </h1>
  <p class="quiet">{count ? say('phone.count', { n: count }) : ''}</p>
  {#if !isNeverRung(desk)}
    <button type="button" role="switch" aria-checked={desk.own.duty} class="duty {state}" onclick={() => desk.setDuty(!desk.own.duty)}>
      {#if state === 'on'}<svg viewBox="0 0 24 24" aria-hidden="true"><path d="m5 12 5 5 9-10" /></svg>{/if}
      {say(`phone.pill.${state}`)}
    </button>
  {/if}
</header>

<style>
  header {
    flex: none;
    display: flex;
    align-items: center;
    gap: 10px;
    height: 60px;
    padding: 0 var(--side);
    white-space: nowrap;
  }
  h1 {
    min-width: 0;
    font-size: 21px;
  }
  button {
    display: flex;
    align-items: center;
    gap: 4px;
    max-width: 100%;
    padding: 0 4px;
    color: inherit;
    font-weight: 700;
  }
  span,
  p {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  p {
    flex: 1;
  }
  svg {
    flex: none;
    width: 19px;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
  }
  .duty {
    flex: none;
    padding: 0 var(--side);
    border-radius: 22px;
    background: var(--stale-ground);
    color: var(--stale-ink);
  }
  .on {
    background: var(--fine-soft);
    color: var(--fine);
  }
  .off {
    background: var(--line);
    color: var(--ink);
  }
  @media (max-height: 560px) {
    header {
      height: 52px;
    }
  }
</style>
