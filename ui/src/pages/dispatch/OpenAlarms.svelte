<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Age from '../../parts/Age.svelte';
  import Written from '../../parts/Written.svelte';
  import { say } from '../../words/words.svelte';
  import { reportOf } from './facts';
  import { titleWords } from './titles';

  // In the call form: the alarms that the caller may be speaking of.
  const { desk, alarms, join }: { desk: Desk; alarms: Shown[]; join: (into: Shown) => void } = $props();

  /** More would push the rest of the form far down. */
  const few = 3;
  let every = $state(false);
</script>

{#if alarms.length}
  <section class="notice" aria-label={say('same.title')}>
    <strong role="status">{say('same.title')}</strong>
    {#each every ? alarms : alarms.slice(0, few) as i (i.id)}
      <div>
        <p id="same-{i.id}">{titleWords(desk, i)} <Age at={i.raised_at} /></p>
        <!-- Sealed words wait until the incident is opened, which is recorded. -->
        {#if !i.sealed}<p><Written text={reportOf(i, desk.county.category(i.category))} /></p>{/if}
        {#if i.unconfirmed}<p>{say('same.confirms')}</p>{/if}
        <button type="button" aria-describedby="same-{i.id}" onclick={() => join(i)}>{say('same.join')}</button>
      </div>
    {/each}
    {#if !every && alarms.length > few}<button type="button" class="plain" onclick={() => (every = true)}>{say('desk.ringing.more', { n: alarms.length - few })}</button>{/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: 8px;
    overflow-wrap: anywhere;
  }
</style>
