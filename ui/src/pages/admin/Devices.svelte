<script lang="ts">
  import type { DeviceInfo } from '../../lib/api';
  import { inputTime } from '../../lib/times';
  import { say } from '../../words/words.svelte';

  const {
    devices,
    login,
    stationName,
    end,
  }: { devices: DeviceInfo[]; login: string; stationName: (id: string) => string; end: (d: DeviceInfo) => void } = $props();
  const when = (at: string): string => inputTime(at).replace('T', ' ');
</script>

<section aria-labelledby="devices">
  <h3 id="devices">{say('devices.title')}</h3>
  {#if login}<p>{say('devices.login', { login })}</p>{/if}
  <ul>
    {#each devices as d (d.device)}
      <li>
        <span>
          <strong>{d.name || say('name.device')}</strong>{#if d.this} · {say('devices.this')}{/if}
          <span class="quiet">{say('devices.seen', { at: when(d.seen_at), station: stationName(d.station) })}</span>
        </span>
        <button type="button" aria-label={say('devices.end.one', { device: d.name || say('name.device') })} onclick={() => end(d)}>{say('devices.end')}</button>
      </li>
    {:else}
      <li class="quiet">{say('devices.none')}</li>
    {/each}
  </ul>
</section>

<style>
  section {
    margin-bottom: 16px;
    padding: 18px;
    border-radius: 16px;
    background: var(--raised);
    box-shadow: var(--lift);
  }
  h3 {
    font-size: 1em;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    min-height: 52px;
  }
  li span span {
    display: block;
    font-size: 0.9em;
  }
</style>
