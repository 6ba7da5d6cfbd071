<script lang="ts">
  import BulletinDialog from '../../bulletin/BulletinDialog.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import type { DutyDialog } from './board';
  import HeldDialog from '../../parts/HeldDialog.svelte';
  import HandoverDialog from './HandoverDialog.svelte';
  import KeysDialog from './KeysDialog.svelte';
  import RosterDialog from './RosterDialog.svelte';
  import SilenceDialog from './SilenceDialog.svelte';
  import Stations from './Stations.svelte';
  import UnitBoard from './UnitBoard.svelte';

  const { desk, which, choose, close }: { desk: Desk; which: DutyDialog; choose: (incident: string) => void; close: () => void } = $props();
</script>

{#if which === 'handover'}
  <HandoverDialog {desk} {close} />
{:else if which === 'roster'}
  <RosterDialog {desk} {close} />
{:else if which === 'silence'}
  <SilenceDialog {desk} {close} />
{:else if which === 'bulletin'}
  <BulletinDialog {desk} {close} />
{:else if which === 'held'}
  <HeldDialog {desk} {close} />
{:else if which === 'units'}
  <UnitBoard {desk} show={choose} {close} />
{:else if which === 'stations'}
  <Stations {desk} {close} />
{:else}
  <KeysDialog {close} />
{/if}
