<script lang="ts">
  import type { PushAddresses } from '../lib/api/api';
  import { say } from '../words/words.svelte';
  import CopyField from './CopyField.svelte';

  // A new push address: one touch for the first station, the others as spares, and all of them to copy by hand.
  const { made }: { made: PushAddresses } = $props();
  const first = $derived(made.addresses[0]);
  const spares = $derived(made.addresses.slice(1));
</script>

{#if first}
  <p>{say('bell.link')}</p>
  <a class="open" href={first.link}>{say('bell.link.open')}</a>
  <div>
    <details>
      <summary>{say('bell.link.hand')}</summary>
      <div class="inside">
        <p>{say('bell.link.hand.how')}</p>
        <CopyField label={say('bell.link.topic')} value={made.topic} />
        <CopyField label={say('bell.link.server')} value={first.server} />
      </div>
    </details>
    {#if spares.length}
      <details>
        <summary>{say('bell.link.more')}</summary>
        {#each spares as a (a.server)}
          <div class="inside">
            <a class="spare" href={a.link}>{say('bell.link.add', { station: a.name })}</a>
            <p>{say(a.local ? 'bell.link.local' : 'bell.link.post')}</p>
            <CopyField label={say('bell.link.server.of', { station: a.name })} value={a.server} />
          </div>
        {/each}
      </details>
    {/if}
  </div>
  <p class="quiet">{say('bell.link.secret')}</p>
{/if}

<style>
  a {
    display: flex;
    align-items: center;
    justify-content: center;
    min-height: 56px;
    padding: 8px 16px;
    border-radius: 14px;
    background: var(--chosen);
    font-weight: 700;
    text-decoration: none;
  }
  .open {
    background: var(--act);
    color: var(--on-act);
  }
  summary {
    padding: 10px 0;
    color: var(--act);
    cursor: pointer;
  }
  .inside {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    margin-bottom: 14px;
  }
</style>
