<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import { newID } from '../../lib/browser/ids';
  import { readable } from '../../lib/incident/number';
  import { say } from '../../words/words.svelte';
  import { reason as why } from './reason';
  import type { Client, HistoryIncident } from './types';

  // Has what people wrote of an incident erased at every station. It cannot be undone, so the dialog says first what goes and
  // what stays.
  const { client, incident, erased }: { client: Client; incident: HistoryIncident; erased: () => void } = $props();

  let asking = $state(false);
  let busy = $state(false);
  let reason = $state('');
  let trouble = $state('');
  /** Texts that stand inside signed events; -1: not counted. */
  let signed = $state<number>();
  const id = newID();

  async function erase(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    busy = true;
    trouble = '';
    try {
      signed = (await client.post<{ signed: number }>('/v1/erasures', { id, incident: incident.id, reason: reason.trim() })).signed;
      asking = false;
      erased();
    } catch (error) {
      trouble = why(error);
    } finally {
      busy = false;
    }
  }
</script>

{#if signed === undefined}
  <button type="button" onclick={() => (asking = true)}>{say('erase.texts')}</button>
{:else}
  <p role="status">{say('erase.done')}</p>
  {#if signed !== 0}<p role="alert">{signed > 0 ? say('erase.signed', { n: signed }) : say('erase.uncounted')}</p>{/if}
{/if}
{#if asking}
  <Dialog title={say('erase.title', { number: readable(incident.number) })} close={() => (asking = false)}>
    <form onsubmit={erase}>
      <p>{say('erase.means')}</p>
      <label>
        {say('erase.reason')}
        <input type="text" required maxlength="200" bind:value={reason} data-first />
      </label>
      <p class="quiet">{say('erase.reason.hint')}</p>
      {#if trouble}<p role="alert">{say('erase.refused', { why: trouble })}</p>{/if}
      <div class="pair">
        <button type="submit" class="act" disabled={busy || !reason.trim()}>{say('erase.do')}</button>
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
