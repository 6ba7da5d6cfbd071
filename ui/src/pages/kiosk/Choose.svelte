<script lang="ts">
  import { onBox } from '../../lib/browser/box';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import Doors from './Doors.svelte';
  import { ease } from './ease.svelte';
  import ReadAloud from './ReadAloud.svelte';
  import type { Visit } from './visit.svelte';

  const { desk, visit }: { desk: Desk; visit: Visit } = $props();
</script>

<section>
  <header>
    <h2>{say('kiosk.choose')}</h2>
    <ReadAloud />
    <button type="button" class="unsaid plain" onclick={() => visit.go({ at: 'lookup' })}>{say('kiosk.lookup')}</button>
    <button type="button" class="unsaid plain" onclick={() => visit.go({ at: 'notice' })}>{say('kiosk.notice')}</button>
    {#if onBox}<button type="button" class="unsaid plain" onclick={() => visit.go({ at: 'test' })}>{say('box.test')}</button>{/if}
    <button type="button" class="unsaid ease" aria-pressed={ease.large} onclick={() => (ease.large = !ease.large)}>
      <svg viewBox="0 0 30 24" aria-hidden="true"><path d="M2 20 9.5 3h1L18 20M5 14h10M20 20l4-9h.6l4 9M21.5 17h5.6" /></svg>
      {say('ease.on')}
    </button>
  </header>
  <Doors {desk} {visit} />
</section>

<style>
  section {
    flex: 1 0 auto;
    display: flex;
    flex-direction: column;
    gap: 10px;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 8px;
  }
  .plain {
    padding: 8px 10px;
    font-size: 1.125rem;
  }
  .ease {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    flex: none;
    background: transparent;
    font-size: 1.25rem;
  }
  .ease[aria-pressed='true'] {
    background: var(--act);
    color: var(--on-act);
  }
  svg {
    width: 1.5em;
    height: 1.2em;
    fill: none;
    stroke: currentColor;
    stroke-width: 2.6;
  }
  h2 {
    flex: 1 0 auto;
    font-size: 1.625rem;
    line-height: 1.3;
  }
  @media (max-width: 600px) {
    h2 {
      flex-basis: 100%;
      font-size: 1.375rem;
    }
  }
</style>
