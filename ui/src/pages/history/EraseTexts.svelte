<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import { Problem } from '../../lib/api/client';
  import { newID } from '../../lib/browser/ids';
  import { readable } from '../../lib/incident/number';
  import { say } from '../../words/words.svelte';
  import { reason as why } from './reason';
  import type { Client, HistoryIncident } from './types';

  // Has what people wrote of an incident erased at every station. It cannot be undone, so the dialog says first what goes and
  // what stays. Without an incident it asks for the number on a receipt: an admin finds no sealed incident in a list.
  const { client, incident, erased }: { client: Client; incident?: HistoryIncident; erased: () => void } = $props();

  let asking = $state(false);
  let busy = $state(false);
  let reason = $state('');
  let trouble = $state('');
  /** Texts that stand inside signed events; -1: not counted. */
  let signed = $state<number>();
  let id = '';
  let typed = $state('');
  /** When each of the incidents that share the number was reported, and the one that is meant. */
  let times = $state.raw<string[]>([]);
  let raised = $state('');
  let recorded = $state.raw<Record<string, string>>();
  let warning = $state('');
  const number = $derived(incident?.number ?? typed.normalize('NFKC').replace(/[\s#-]/g, ''));
  const whole = $derived(!warning && /^\d{8}$/.test(number));

  /** Another number is another order. */
  function begin(): void {
    [id, times, raised, trouble] = [newID(), [], '', ''];
  }

  function ask(): void {
    begin();
    [asking, typed, signed, warning] = [true, '', undefined, ''];
    if (!incident) client.get<{ recorded?: Record<string, string> }>('/v1/warnings').then((list) => (recorded = list.recorded), (e: unknown) => (trouble = why(e)));
  }

  async function erase(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    busy = true;
    trouble = '';
    try {
      signed = (await client.post<{ signed: number }>('/v1/erasures', { id, incident: incident?.id ?? (warning || number), reason: reason.trim(), ...(raised && { raised }) })).signed;
      asking = false;
      erased();
    } catch (error) {
      trouble = why(error);
      if (error instanceof Problem && error.body.code === 'number_shared') times = error.body.known ?? [];
    } finally {
      busy = false;
    }
  }
</script>

{#if signed === undefined || !incident}
  <button type="button" onclick={ask}>{say(incident ? 'erase.texts' : 'erase.numbered')}</button>
{/if}
{#if signed !== undefined}
  <p role="status">{say('erase.done')}</p>
  {#if signed !== 0}<p role="alert">{signed > 0 ? say('erase.signed', { n: signed }) : say('erase.uncounted')}</p>{/if}
{/if}
{#if asking}
  <Dialog title={whole ? say('erase.title', { number: readable(number) }) : say('erase.numbered')} close={() => (asking = false)}>
    <form onsubmit={erase}>
      <p>{say('erase.means')}</p>
      {#if !incident}
        <label>
          {say('erase.number')}
          <input type="text" required disabled={warning !== ''} inputmode="numeric" autocomplete="off" maxlength="20" bind:value={typed} oninput={begin} data-first />
        </label>
        <p class="quiet">{say('erase.number.hint')}</p>
        {#if recorded}
          <label>
            {say('erase.recording')}
            <select bind:value={warning} onchange={begin}><option></option>{#each Object.entries(recorded) as [key, words] (key)}<option value={key}>{words.slice(0, 40)}</option>{/each}</select>
          </label>
        {/if}
      {/if}
      <label>
        {say('erase.reason')}
        <input type="text" required maxlength="200" bind:value={reason} data-first />
      </label>
      <p class="quiet">{say('erase.reason.hint')}</p>
      {#if trouble}<p role="alert">{say('erase.refused', { why: trouble })}</p>{/if}
      {#if times.length}
        <label>
          {say('erase.raised')}
          <select required bind:value={raised}>
            {#each times as time (time)}<option>{time}</option>{/each}
          </select>
        </label>
      {/if}
      <div class="pair">
        <button type="submit" class="act" disabled={busy || !(whole || warning) || !reason.trim()}>{say('erase.do')}</button>
        <button type="button" onclick={() => (asking = false)}>{say('end.not')}</button>
      </div>
    </form>
  </Dialog>
{/if}

<style>
  form {
    display: grid;
    gap: 12px;
  }
  .pair {
    display: flex;
    gap: 10px;
  }
  .pair button {
    flex: 1;
  }
  @media print {
    button {
      display: none;
    }
  }
</style>
