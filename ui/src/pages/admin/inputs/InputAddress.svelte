<script lang="ts">
  import type { InputChanged } from '../../../lib/api/api';
  import CopyField from '../../../parts/CopyField.svelte';
  import { say } from '../../../words/words.svelte';
  import { partsOf } from './inputform';

  // An input's new URLs. No station can show them again.
  const { made, done }: { made: InputChanged; done: () => void } = $props();

  const own = $derived(partsOf(made.url));
  const lan = $derived(partsOf(made.lan_url));
  const parts = $derived(lan ?? own);
</script>

<section aria-label={say('inputs.url')}>
  <p><strong>{say('inputs.url.once')}</strong></p>
  {#if made.topic}<p>{say('inputs.url.topic')}</p>{/if}
  <CopyField label={say('inputs.url')} value={made.url ?? ''} />
  {#if !own}<p class="notice">{say(lan ? 'inputs.url.local.lan' : 'inputs.url.local')}</p>{/if}
  {#if made.lan_url}<CopyField label={say('inputs.url.lan')} value={made.lan_url} />
  {:else if !made.state}<p class="notice">{say('inputs.url.unanswered')}</p>{/if}
  <p class="quiet">{say('inputs.url.program')}</p>
  {#if parts}
    <p class="quiet">{say('inputs.url.apart')} {say('inputs.url.protocol')} <strong>{parts.protocol}</strong></p>
    <div class="parts">
      {#each ['host', 'port', 'path'] as const as part (part)}<CopyField label={say(`inputs.url.${part}`)} value={parts[part]} />{/each}
    </div>
    {#if parts.protocol === 'HTTPS' && made.state}<small class="quiet">{say('inputs.url.plain')}</small>{/if}
  {/if}
  <button type="button" onclick={done}>{say('inputs.url.done')}</button>
</section>

<style>
  section,
  .parts {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px 14px;
  }
  section {
    padding: 12px;
    border: 2px solid var(--act);
    border-radius: 14px;
  }
  @media (min-width: 1100px) {
    .parts {
      grid-template-columns: minmax(0, 2fr) minmax(0, 1fr);
    }
    .parts > :global(:last-child) {
      grid-column: 1 / -1;
    }
  }
</style>
