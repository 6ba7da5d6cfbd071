<script lang="ts">
  import type { Ended } from '../../lib/duty/alarms.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Bar from '../../parts/Bar.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { endOf } from './ends';

  // The end of one alarm for somebody who works on another, or never answered: it names the incident and covers nothing.
  const { desk, ended, goesOn = false, read }: { desk: Desk; ended: Ended; /** he has another in hand */ goesOn?: boolean; read: (incident: string) => void } = $props();

  const incident = $derived(desk.county.incidents.get(ended.incident));
  const what = $derived(incident ? categoryWords(desk.county.category(incident.category), incident.category) : say('phone.end.other'));
</script>

<Bar role="alert">
  <span>{say('phone.end.other.of', { what, end: endOf(ended.kind).title })}{#if goesOn}{say('phone.end.other.go_on')}{/if}</span>
  <button type="button" onclick={() => read(ended.incident)}>{say('app.ok')}</button>
</Bar>
