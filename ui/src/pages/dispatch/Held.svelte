<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import { may, type IncidentDialog } from './buttons';

  // After a restore: what was open in the backup and calls nobody, with the buttons that let it go on or end it.
  const { desk, incident: i, open }: { desk: Desk; incident: Shown; open: (w: IncidentDialog) => void } = $props();
</script>

{#if i.held}
  <section class="notice" aria-label={say('held.tag')}>
    <p><strong>{say('held.tag')}</strong> {say('held.why')}</p>
    <ul>
      {#if i.held.alarm}<li>{say('held.alarm')}</li>{/if}
      {#if i.held.support}<li>{say('held.support')}</li>{/if}
      {#if i.held.timers}<li>{say('held.timers', { n: i.held.timers })}</li>{/if}
      {#if i.held.orders?.length}<li>{say('held.orders')}</li>{/if}
    </ul>
    <div>
      {#if i.may?.includes('confirmed')}<button type="button" onclick={() => void desk.do(i.id, { kind: 'confirmed' })}>{say('held.go')}</button>{/if}
      {#if may(i, 'resolved')}<button type="button" onclick={() => open('resolved')}>{say('held.end')}</button>{/if}
      {#if i.held.alarm && may(i, 'stood_down')}<button type="button" onclick={() => open('stood_down')}>{say('dispatch.standdown')}</button>{/if}
    </div>
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: 8px;
  }
  ul {
    padding-left: 1.3em;
    list-style: disc;
  }
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
