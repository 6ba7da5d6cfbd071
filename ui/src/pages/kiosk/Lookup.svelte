<script lang="ts">
  import type { SessionAnswer, Shown } from '../../lib/api/api';
  import { Problem } from '../../lib/api/client';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { numberOf, readable } from '../../lib/incident/number';
  import { reasonOf } from '../../words/reason';
  import { say } from '../../words/words.svelte';
  import { headlineOf } from './headline';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';

  // Shows a report's progress by the number on its receipt, and opens the receipt by its PIN. Older reports open by the number.
  const { desk, visit }: { desk: Desk; visit: Visit } = $props();

  const [digits, pinDigits] = [8, 4];
  const typed = new Draft('kiosk.lookup', { number: '' });
  const number = $derived(typed.value.number);
  /** The report whose progress is shown, and its PIN as far as it is typed. Neither is stored. */
  let found = $state.raw<Shown>();
  let pin = $state('');
  let why = $state('');
  /** Keys are handled in turn, so that none is lost while the station answers. */
  let pressed = Promise.resolve();

  const progress = $derived.by(() => {
    if (!found) return undefined;
    const category = desk.county.category(found.category);
    if (found.status === 'merged') return say('similar.ended');
    if (!category) return say(isClosed(found) ? 'book.over' : found.coming ? 'kiosk.taken' : 'book.receipt');
    return headlineOf(found, undefined, category, false, Date.now()).title;
  });

  const edited = (text: string, key: string, most: number): string => (key === '←' ? text.slice(0, -1) : (text + key).slice(0, most));

  function press(key: string): void {
    pressed = pressed
      .then(() => {
        why = '';
        return found && (pin || key !== '←') ? typePIN(found, key) : typeNumber(key);
      })
      .catch((e: unknown) => {
        why = e instanceof Problem && e.body.zh ? reasonOf(e) : say('app.trouble', { why: reasonOf(e) });
      });
  }

  async function typeNumber(key: string): Promise<void> {
    const next = edited(found ? numberOf(found.id) : number, key, digits);
    found = undefined;
    typed.value.number = next;
    if (next.length < digits) return;
    const page = await desk.client.get<{ incidents: Shown[]; incomplete?: boolean }>(`/v1/incidents?number=${next}`);
    const own = page.incidents.find((i) => i.progress_only ?? i.mine?.raised);
    if (!own) {
      why = say(page.incomplete ? 'app.incomplete' : 'book.none');
      return;
    }
    if (own.progress_only) found = own;
    else await open(own.id);
    typed.clear();
  }

  async function typePIN(report: Shown, key: string): Promise<void> {
    if (!report.has_pin) return;
    pin = edited(pin, key, pinDigits);
    if (pin.length < pinDigits) return;
    try {
      const { base } = desk.feed;
      desk.session.visit.use();
      desk.session.replaceToken(base, await desk.client.post<SessionAnswer>(`/v1/incidents/${report.id}/unlock`, { pin }));
      await open(report.id);
    } finally {
      pin = '';
    }
  }

  async function open(incident: string): Promise<void> {
    await desk.county.loadIncident(desk.client, incident);
    if (visit.front.at === 'lookup') visit.go({ at: 'found', incident });
  }

  function keydown(e: KeyboardEvent): void {
    if (/^[0-9]$/.test(e.key)) press(e.key);
    if (e.key === 'Backspace') press('←');
  }
</script>

<svelte:window onkeydown={keydown} />

<Sheet title={found ? `${say('book.number')} ${readable(numberOf(found.id))}` : say('book.lookup')} close={visit.home}>
  <div class="lookup">
    <div class="typed">
      <div aria-live="polite">
        {#if found}
          <p class="progress"><strong>{progress}</strong></p>
          <p>{say(found.has_pin ? 'book.pin.ask' : 'book.pin.none')}</p>
          {#if found.has_pin}<p class="number">{'●'.repeat(pin.length).padEnd(pinDigits, '○')}</p>{/if}
        {:else}
          <p class="number figures">{readable(number.padEnd(digits, '_'))}</p>
        {/if}
      </div>
      {#if why}<p role="alert">{why}</p>{/if}
      {#if !found || found.has_pin}<p class="quiet lost"><small>{say('book.lost')}</small></p>{/if}
    </div>
    <div class="pad">
      {#each ['1', '2', '3', '4', '5', '6', '7', '8', '9', '0', '←'] as key (key)}
        <button type="button" class="figures" aria-label={key === '←' ? say('book.erase') : key} onclick={() => press(key)}>{key}</button>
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
    flex: 1 1 290px;
  }
  .lost {
    margin-top: 12px;
  }
  .progress {
    margin-bottom: 12px;
    font-size: var(--door, 21px);
  }
  .number {
    margin-bottom: 12px;
    font-size: 48px;
    line-height: 1.2;
    letter-spacing: 0.08em;
    text-align: center;
    white-space: nowrap;
  }
  .pad {
    display: grid;
    grid-template-columns: repeat(3, minmax(80px, 170px));
    gap: 12px;
    justify-content: center;
  }
  .pad button {
    height: 76px;
    font-size: 1.3em;
    color: var(--ink);
  }
</style>
