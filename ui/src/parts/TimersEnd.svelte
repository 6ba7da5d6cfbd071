<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { say } from '../words/words.svelte';

  // Before an incident is closed: whose check-in timers would stop with it. With goOn, before its alarm is ended: whose would not.
  const { desk, incident: i, goOn = false }: { desk: Desk; incident: Shown; goOn?: boolean } = $props();

  const people = $derived((i.check_ins ?? []).filter((c) => c.until).map((c) => desk.county.nameOf(c.person, c.name)));
</script>

{#if people.length}<p role="note"><strong>{say(goOn ? 'checkin.standing_down' : 'checkin.closing', { who: people.join(' · ') })}</strong></p>{/if}
