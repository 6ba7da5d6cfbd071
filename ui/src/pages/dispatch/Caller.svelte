<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { dispatchRoles, has } from '../../lib/session/session.svelte';
  import { say } from '../../words/words.svelte';
  import Dial from './Dial.svelte';

  // Who made a report, and the number to call back or why there is none.
  const { desk, report: o }: { desk: Desk; report: Shown } = $props();

  /** The desk only takes down a report by telephone or at the counter. */
  const by = $derived(o.source === 'phone' || o.source === 'counter' ? undefined : o.raised_by);
  const who = $derived(o.caller?.name ?? (by ? desk.county.nameOf(by) : ''));
  const number = $derived(o.caller ? o.caller.number : desk.county.person(by)?.phone);
  const readsNumbers = $derived(has(desk.session.person, [...dispatchRoles, 'follow_up_caller']));
</script>

{who}
{#if number}
  <Dial {number} label="desk.caller.call" />
{:else if o.caller ?? readsNumbers}
  <span class="quiet">{say(o.caller?.lost ? 'lost.caller' : o.caller?.elsewhere ? 'desk.caller.elsewhere' : 'desk.caller.none')}</span>
{/if}
