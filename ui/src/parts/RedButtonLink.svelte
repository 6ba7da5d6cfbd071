<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { shortNumber } from '../lib/incident/number';
  import { otherOfPress, pressOf, saidDanger } from '../lib/talk/redbutton';
  import { categoryWords } from '../words/phrases';
  import { say, sayName } from '../words/words.svelte';

  // What was answered after a kiosk's red button, with the way to the other alert of that press. Only people with full
  // access are sent what this needs.
  const { desk, incident: i, show }: { desk: Desk; incident: Shown; show: (id: string) => void } = $props();

  const first = $derived(pressOf(i));
  const id = $derived(otherOfPress(i, desk.county.incidents.values()));
  const other = $derived(desk.county.incidents.get(id ?? ''));
  const what = $derived(other ? categoryWords(desk.county.category(other.category), other.category) : say('kiosk.panic'));

  /** A closed incident may not be loaded. */
  async function open(to: string): Promise<void> {
    if (!other) await desk.county.loadIncident(desk.client, to).catch(() => undefined);
    if (desk.county.incidents.has(to)) show(to);
  }
</script>

{#if saidDanger(i)}<p class="notice" role="note"><strong>{say('press.said.danger')}</strong></p>{/if}
{#if id}
  <button type="button" onclick={() => open(id)}>
    {say(first ? 'press.link.first' : 'press.link.second', { what })} #{shortNumber(id)}{other ? ` · ${sayName('status', other.status)}` : ''}
  </button>
{/if}

<style>
  button {
    text-align: left;
  }
</style>
