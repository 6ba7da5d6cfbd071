<script lang="ts">
  import type { Client } from '../../../lib/api/client';
  import { clock } from '../../../lib/time/clock.svelte';
  import { dayOf, fromInput, hourOf, inputTime } from '../../../lib/time/times';
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';
  import Confirm from '../Confirm.svelte';
  import { stepWords } from '../health';

  // Ends a dispute about the time: the admin says what time it is.
  const { client, done, close }: { client: Client; done: () => void; close: () => void } = $props();

  /** What the admin has typed, and how far it was then from this computer's time, in ms: the right time runs on. */
  let typed = $state<{ text: string; ahead: number }>();
  let busy = $state(false);
  let trouble = $state('');

  const own = $derived((clock.now, Date.now()));
  const ahead = $derived(typed?.ahead ?? 0);
  const valid = $derived(!Number.isNaN(ahead));
  /** How far the county's time would move, in seconds. */
  const step = $derived((own + ahead - clock.of(own)) / 1000);

  function edit({ currentTarget: { value } }: { currentTarget: HTMLInputElement }): void {
    typed = { text: value, ahead: fromInput(value).getTime() - Date.now() };
  }

  async function agree(): Promise<void> {
    if (busy || !valid) return;
    [busy, trouble] = [true, ''];
    try {
      await client.post('/v1/clock', { time: new Date(Date.now() + ahead).toISOString() });
      done();
    } catch (e) {
      [busy, trouble] = [false, reasonOf(e)];
    }
  }
</script>

<Confirm title={say('time.confirm')} yes={say('time.confirm')} no={say('time.not')} {agree} {close}>
  <p>{say('time.counted')}<br /><strong class="figures">{dayOf(clock.now)} {hourOf(clock.now, true)}</strong></p>
  <label>{say('time.right')}<input type="datetime-local" required value={typed?.text ?? inputTime(new Date(own).toISOString())} oninput={edit} /></label>
  <p class="quiet">{say('time.proposed')}</p>
  <p class="notice"><strong role="status">{valid ? stepWords(step) : say('time.incomplete')}</strong><br />{say('time.effects')}</p>
  {#if trouble}<p class="notice" role="alert">{trouble}</p>{/if}
</Confirm>

<style>
  p {
    margin: 10px 0;
  }
</style>
