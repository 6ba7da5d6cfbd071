<script lang="ts">
  import type { Service } from '../../lib/county/services';
  import { say } from '../../words/words.svelte';

  // Emergency numbers, each with what it is for. dials: the page is on a telephone.
  const { services, dials }: { services: Service[]; dials: boolean } = $props();
</script>

<p>
  <span class="label">{say('kiosk.call')}</span>
  {#each services as s (s)}
    <svelte:element this={dials ? 'a' : 'span'} class="service" href={dials ? `tel:${s}` : undefined}>
      <strong class="figures">{s}</strong>
      <small>{say(`service.${s}`)}</small>
    </svelte:element>
  {/each}
</p>

<style>
  p {
    flex: 1;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    align-content: center;
    gap: 0 18px;
    min-width: 0;
  }
  .label {
    flex-basis: var(--numbers-label, auto);
  }
  .service {
    flex: 1 0 auto;
    color: inherit;
    white-space: nowrap;
    text-decoration: none;
  }
  strong {
    font-size: var(--numbers-size, 2.75rem);
    line-height: 1.1;
  }
  a strong {
    color: var(--act);
  }
</style>
