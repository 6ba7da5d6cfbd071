<script lang="ts">
  import type { DeviceInfo } from '../../../lib/api/api';
  import { inputTime } from '../../../lib/time/times';
  import { say } from '../../../words/words.svelte';

  const {
    devices,
    login,
    stationName,
    end,
  }: { devices: DeviceInfo[]; login: string; stationName: (id: string) => string; end: (device: string, name: string) => void } = $props();
  const when = (at: string): string => inputTime(at).replace('T', ' ');
  /** A push address without a card never signs in: only the time at which it was made is known. */
  const onlyRings = (d: DeviceInfo): boolean => d.device.startsWith('ntfy:');
  const nameOf = (d: DeviceInfo): string => (onlyRings(d) ? say('devices.ntfy') : d.name || say('name.device'));
</script>

<section aria-labelledby="devices">
  <h3 id="devices">{say('devices.title')}</h3>
  {#if login}<p>{say('devices.login', { login })}</p>{/if}
  <ul>
    {#each devices as d (d.device)}
      <li>
        <span>
          <strong>{nameOf(d)}</strong>{#if d.this} · {say('devices.this')}{/if}{#if d.shut_out} · {say('devices.shut')}{/if}
          <span class="quiet">{say(onlyRings(d) ? 'devices.made' : 'devices.seen', { at: when(d.seen_at), station: stationName(d.station) })}</span>
        </span>
        <button type="button" aria-label={say('devices.end.one', { device: nameOf(d) })} onclick={() => end(d.device, nameOf(d))}>{say('devices.end')}</button>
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
