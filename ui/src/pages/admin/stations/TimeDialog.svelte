<script lang="ts">
  import type { StationHealth } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { clock } from '../../../lib/time/clock.svelte';
  import { dayOf, hourOf } from '../../../lib/time/times';
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';
  import Confirm from '../Confirm.svelte';
  import { stepWords } from '../health';

  // The admin says which post's clock is right. No date can be typed, so none can be mistyped.
  const { client, stations, done, close }: { client: Client; stations: StationHealth[]; done: () => void; close: () => void } = $props();

  let chosen = $state('');
  let busy = $state(false);
  let trouble = $state('');

  /** The clocks by their stations' names, so that none moves under the pointer. ahead is in seconds. */
  const clocks = $derived(
    stations
      .flatMap(({ id, name, clock_ahead: ahead }) => (ahead === undefined ? [] : [{ id, name, ahead }]))
      .sort((a, b) => a.name.localeCompare(b.name, 'zh')),
  );
  const step = $derived(clocks.find((c) => c.id === chosen)?.ahead);
  const shown = (ahead: number): string => `${dayOf(clock.now + ahead * 1000)} ${hourOf(clock.now + ahead * 1000, true)}`;

  async function agree(): Promise<void> {
    if (busy) return;
    if (step === undefined) {
      trouble = say('time.choose');
      return;
    }
    [busy, trouble] = [true, ''];
    try {
      await client.post('/v1/clock', { time: new Date(clock.of(Date.now()) + step * 1000).toISOString() });
      done();
    } catch (e) {
      [busy, trouble] = [false, reasonOf(e)];
    }
  }
</script>

<Confirm title={say('time.confirm')} yes={say('time.confirm')} no={say('time.not')} {agree} {close}>
  <p>{say('time.counted')}<br /><strong class="figures">{shown(0)}</strong></p>
  <fieldset onchange={() => (trouble = '')}>
    <legend>{say('time.right')}</legend>
    {#each clocks as c (c.id)}
      <label class="choice">
        <input type="radio" name="clock" value={c.id} bind:group={chosen} />
        <span><strong class="figures">{shown(c.ahead)}</strong> {c.name}</span>
      </label>
    {/each}
  </fieldset>
  <p class="quiet">{say('time.compare')}</p>
  <p class="notice"><strong role="status">{step === undefined ? '' : stepWords(step)}</strong> {say('time.effects')}</p>
  {#if trouble}<p class="notice" role="alert">{trouble}</p>{/if}
</Confirm>

<style>
  p {
    margin: 10px 0;
  }
</style>
