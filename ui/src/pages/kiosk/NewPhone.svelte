<script lang="ts">
  import QrCode from '../../parts/QrCode.svelte';
  import { say } from '../../words/words.svelte';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';

  // Says how a villager enrols another phone. The kiosk itself lets nobody in: anybody can know a telephone number.
  const { visit }: { visit: Visit } = $props();
</script>

<Sheet title={say('kiosk.phone.title')} close={visit.home}>
  <p>{say('kiosk.phone.vouch')}</p>
  {#if visit.code}
    <div>
      <QrCode text={`${new URL(visit.code).origin}/enrol?lost`} label={say('kiosk.phone.qr')} />
      <p>{say('kiosk.phone.text')}</p>
    </div>
  {/if}
  <small class="quiet">{say('kiosk.phone.earlier')} {say('kiosk.phone.whom')}</small>
  <button type="button" class="act" onclick={visit.home}>{say('kiosk.done')}</button>
</Sheet>

<style>
  div {
    display: grid;
    grid-template-columns: 150px 1fr;
    align-items: center;
    gap: 20px;
  }
</style>
