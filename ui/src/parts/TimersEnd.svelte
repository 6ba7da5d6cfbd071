<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { openCalls } from '../lib/desk/support';
  import { clock } from '../lib/time/clock.svelte';
  import { say } from '../words/words.svelte';

  // Before an incident is closed: whose check-in timers would stop with it.
  // A call for support that would end with it must be ticked off before the form can be sent.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const people = $derived((i.check_ins ?? []).filter((c) => c.until).map((c) => desk.county.nameOf(c.person, c.name)));
  const callers = $derived(openCalls(i, clock.now).map((s) => desk.county.nameOf(s.by, s.name)).join(' · '));
</script>

{#if callers}
  <p role="alert"><strong>{say('support.closing', { who: callers })}</strong></p>
  {#key callers}<label class="choice"><input type="checkbox" required /> {say('support.closing.sure')}</label>{/key}
{/if}
{#if people.length}<p role="note"><strong>{say('checkin.closing', { who: people.join(' · ') })}</strong></p>{/if}
