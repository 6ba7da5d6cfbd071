<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import { say } from '../../words/words.svelte';
  import { ongoing } from './ongoing';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';

  // This kiosk's calls and the alarms nearby, each one touch away.
  const { desk, visit }: { desk: Desk; visit: Visit } = $props();
  const all = $derived(ongoing(desk, visit));

  $effect(() => {
    if (!all.length) visit.home();
  });
</script>

<Sheet title={say('kiosk.hears')} close={visit.home}>
  {#each all as e (e.id)}
    <button type="button" class={{ own: e.to.at === 'call' }} onclick={() => visit.go(e.to)}>
      {#if e.alarm?.drill}<DrillMark />{/if}
      {#if e.alarm}<GradeMark grade={e.alarm.grade} />{/if}
      <span><strong>{e.title}</strong> <small class="quiet figures">{e.state}</small></span>
      ›
    </button>
  {/each}
</Sheet>

<style>
  button {
    display: flex;
    align-items: center;
    gap: 14px;
    background: var(--g1-soft);
    color: var(--ink);
    font-weight: 400;
    text-align: left;
  }
  .own {
    background: var(--honey-soft);
  }
  span {
    flex: 1;
    display: grid;
  }
</style>
