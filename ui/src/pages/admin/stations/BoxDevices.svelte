<script lang="ts">
  import type { BoxStatus, SetBoxDevices } from '../../../lib/api/api';
  import { chosen, say } from '../../../words/words.svelte';

  // Chooses a station's modem and loudspeaker among what it offers. Only what was changed is saved.
  const { status, busy, save }: { status: BoxStatus; busy: boolean; save: (devices: SetBoxDevices) => unknown } = $props();

  const devices = ['modem', 'loudspeaker'] as const;
  const picked = $state<SetBoxDevices>({});
  const changed = $derived(devices.filter((d) => picked[d] && picked[d] !== status[d].chosen));

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const changes: SetBoxDevices = {};
    for (const d of changed) changes[d] = picked[d] ?? '';
    save(changes);
  }
</script>

<form onsubmit={submit}>
  {#each devices as d (d)}
    <label>
      {say(d === 'modem' ? 'health.modem' : 'health.loudspeaker')}
      <select bind:value={() => picked[d] ?? status[d].chosen, (id) => (picked[d] = id)}>
        {#if !status[d].chosen}<option value="">{say('maintenance.devices.written')}</option>{/if}
        {#each status[d].choices as c (c.id)}<option value={c.id}>{c.name[chosen.language]}</option>{/each}
      </select>
    </label>
    {#if !status[d].chosen && picked[d]}<p class="notice">{say('maintenance.devices.replaces')}</p>{/if}
  {/each}
  <p class="quiet">{say('maintenance.devices.lead')}</p>
  <button class="act" disabled={busy || !changed.length}>{say('maintenance.devices.save')}</button>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    padding: 10px 4px 4px;
  }
  p {
    margin: 0;
  }
  button {
    justify-self: start;
  }
</style>
