<script lang="ts">
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import type { Item } from '../../lib/outbox/item';
  import { dayOf, fromInput, plusDays } from '../../lib/time/times';
  import Dialog from '../../parts/Dialog.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import { say } from '../../words/words.svelte';
  import { delivery, destinations, progressOf } from '../../lib/county/delivery';
  import Slip from '../../parts/Slip.svelte';
  import { readTree } from './tree.svelte';

  // A document that a court or another office has delivered: the village where the person lives gets it as work.
  const { desk, close }: { desk: Desk; close: () => void } = $props();

  /** Days that a village has, unless the form says otherwise. */
  const usualDays = 7;
  const draft = new Draft('deliver', { who: '', grid: '', where: '', what: '', until: dayOf(plusDays(clock.now, usualDays)) });
  const v = draft.value;
  let sent = $state<Item>();
  const raised = $derived(desk.county.incidents.get(sent?.incident ?? ''));
  const county = readTree(() => desk);
  const places = $derived(destinations(county.tree.areas, desk.county.grids));

  async function submit(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    const end = new Date(plusDays(fromInput(v.until), 1).getTime() - 1000); // screens would name the next day for midnight
    const item = desk.raise({
      ...delivery,
      source: 'patrol',
      place: { grid: v.grid, ...(v.where.trim() ? { words: v.where.trim() } : {}) },
      note: say('deliver.note', { who: v.who.trim(), what: v.what.trim(), until: v.until }),
      wished: { at: new Date(clock.now).toISOString(), until: end.toISOString() },
    });
    draft.sent(item);
    sent = await item;
  }
</script>

<Dialog title={say('deliver.button')} {close}>
  {#if sent}
    <p><SentMark item={sent} /></p>
    <p>{say(raised && progressOf(raised) === 'dropped' ? 'phone.report.void' : 'deliver.sent')}</p>
    <Slip {desk} report={sent} dropped={close} />
    <button type="button" class="act" onclick={close}>{say('app.close')}</button>
  {:else}
    <form onsubmit={(e) => void submit(e)}>
      <label>{say('deliver.who')}<input bind:value={v.who} required maxlength="60" autocomplete="off" data-first /></label>
      <label>
        {say('deliver.grid')}
        <select bind:value={v.grid} required>
          <option value=""></option>
          {#each new Set(places.map((p) => p.township)) as township (township)}
            <optgroup label={township}>
              {#each places.filter((p) => p.township === township) as p (p.id)}<option value={p.id}>{p.name}</option>{/each}
            </optgroup>
          {/each}
        </select>
      </label>
      <label>{say('deliver.where')}<input bind:value={v.where} maxlength="200" autocomplete="off" /></label>
      <label>{say('deliver.what')}<input bind:value={v.what} required maxlength="200" autocomplete="off" /></label>
      <label>{say('deliver.until')}<input type="date" bind:value={v.until} required min={dayOf(clock.now)} /></label>
      <p class="quiet">{say('deliver.seen')}</p>
      <button type="submit" class="act">{say('deliver.send')}</button>
    </form>
  {/if}
</Dialog>

<style>
  form {
    display: grid;
    gap: 10px;
  }
  .act {
    min-height: 64px;
  }
</style>
