<script lang="ts">
  import type { Cell, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { cellWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';

  // Transfers an incident to another cell; cells are shown by their townships.
  const { desk, incident: i, close }: { desk: Desk; incident: Shown; close: () => void } = $props();

  const others = $derived(desk.county.otherCells(i.cell));
  let chosen = $state<string>();
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`transferred.${i.id}`, { words: '' });
  const to = $derived(chosen ?? (others.length === 1 ? others[0]?.cell : undefined));

  const alive = (c: Cell): number => c.stations.filter((s) => desk.county.stationOf(s)?.alive).length;

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (!to) return;
    const reason = draft.value.words.trim();
    draft.sent(desk.decide(i, { kind: 'transferred', to, ...(reason ? { reason } : {}) }));
    close();
  }
</script>

<Dialog title={say('dispatch.transfer.title')} {close}>
  <form onsubmit={submit}>
    <p class="quiet">{say('dispatch.transfer.what')}</p>
    <fieldset>
      <legend class="hidden">{say('dispatch.transfer.title')}</legend>
      {#each others as c, n (c.cell)}
        <label class="choice">
          <input type="radio" name="cell" value={c.cell} checked={to === c.cell} required onchange={() => (chosen = c.cell)} data-first={n ? undefined : ''} />
          <span>
            <strong>{cellWords(c)}</strong>
            <span class="quiet figures">{say('dispatch.transfer.stations', { n: alive(c), all: c.stations.length })}</span>
          </span>
        </label>
      {/each}
    </fieldset>
    <label>{say('dispatch.reason')}<textarea rows="2" bind:value={draft.value.words} maxlength="200"></textarea></label>
    <button type="submit" class="act">{say('dispatch.confirm')}</button>
  </form>
</Dialog>

<style>
  .choice span span {
    margin-left: 8px;
  }
</style>
