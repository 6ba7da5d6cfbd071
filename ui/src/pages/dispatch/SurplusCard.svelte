<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { responderOf } from '../../lib/county/people.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { reasonOf } from '../../words/reason';
  import { say } from '../../words/words.svelte';
  import StepCard from './StepCard.svelte';

  // More are coming than the alarm wants. They go on unless the desk sends them home.
  const { desk, incident: i, people }: { desk: Desk; incident: Shown; people: string[] } = $props();

  let sending = $state(false);
  let trouble = $state('');

  const who = $derived(people.map((p) => desk.county.nameOf(p, responderOf(i, p)?.name)).join(say('village.and')));

  async function sendHome(): Promise<void> {
    [sending, trouble] = [true, ''];
    await desk.client.post(`/v1/incidents/${i.id}/surplus`, { people }).catch((e: unknown) => (trouble = reasonOf(e)));
    sending = false;
  }
</script>

<StepCard label={say('desk.next')} title={say('surplus.title')}>
  <p>{say('surplus.who', { coming: i.coming, wanted: i.wanted, who })}</p>
  {#if trouble}<p role="alert">{trouble}</p>{/if}
  {#snippet buttons()}<button type="button" disabled={sending} onclick={sendHome}>{say('surplus.send', { n: people.length })}</button>{/snippet}
</StepCard>
