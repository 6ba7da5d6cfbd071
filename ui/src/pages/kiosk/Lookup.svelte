<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { readable } from '../../lib/incident/number';
  import { reasonOf } from '../../words/reason';
  import { say } from '../../words/words.svelte';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';

  // Finds a reported incident by the number on its receipt, at the station where it was raised.
  const { desk, visit }: { desk: Desk; visit: Visit } = $props();

  const digits = 8;
  const typed = new Draft('kiosk.lookup', { number: '' });
  const number = $derived(typed.value.number);
  let why = $state('');

  async function press(key: string): Promise<void> {
    why = '';
    const next = key === '←' ? number.slice(0, -1) : (number + key).slice(0, digits);
    typed.value.number = next;
    if (next.length < digits) return;
    try {
      const page = await desk.client.get<{ incidents: Shown[]; incomplete?: boolean }>(`/v1/incidents?number=${next}`);
      const own = page.incidents.find((i) => i.mine?.raised);
      if (!own) {
        why = say(page.incomplete ? 'app.incomplete' : 'book.none');
        return;
      }
      await desk.county.loadIncident(desk.client, own.id);
      typed.clear();
      visit.go({ at: 'found', incident: own.id });
    } catch (e) {
      why = say('app.trouble', { why: reasonOf(e) });
    }
  }

  function keydown(e: KeyboardEvent): void {
    if (/^[0-9]$/.test(e.key)) void press(e.key);
    if (e.key === 'Backspace') void press('←');
  }
</script>

<svelte:window onkeydown={keydown} />

<Sheet title={say('book.lookup')} close={visit.home}>
  <div class="lookup">
    <div class="typed">
      <p class="number figures" aria-live="polite">{readable(number.padEnd(digits, '·'))}</p>
      {#if why}<p role="alert">{why}</p>{/if}
    </div>
    <div class="pad">
      {#each ['1', '2', '3', '4', '5', '6', '7', '8', '9', '0', '←'] as key (key)}
        <button type="button" class="figures" aria-label={key === '←' ? say('book.erase') : key} onclick={() => void press(key)}>{key}</button>
      {/each}
    </div>
  </div>
</Sheet>

<style>
  /* Side by side where there is room, so that a message does not push the last keys out of sight. */
  .lookup {
    display: flex;
    flex-wrap: wrap;
    gap: 18px 24px;
  }
  .typed,
  .pad {
    flex: 1 1 320px;
  }
  .number {
    margin-bottom: 12px;
    font-size: min(2.4em, 56px);
    line-height: 1.2;
    letter-spacing: 0.08em;
    text-align: center;
  }
  .pad {
    display: grid;
    grid-template-columns: repeat(3, minmax(80px, 170px));
    gap: 12px;
    justify-content: center;
  }
  .pad button {
    min-height: 76px;
    font-size: 1.3em;
    color: var(--ink);
  }
</style>
