<script lang="ts" module>
  import { later } from '../../parts/later.svelte';

  const WarningForm = later(() => import('./warning/WarningForm.svelte'));
  const WarningsDialog = later(() => import('./warning/WarningsDialog.svelte'));
</script>

<script lang="ts">
  import BulletinDialog from '../../bulletin/BulletinDialog.svelte';
  import type { WarningView } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import type { DutyDialog } from './board';
  import HeldDialog from '../../parts/HeldDialog.svelte';
  import HandoverDialog from './HandoverDialog.svelte';
  import KeysDialog from './KeysDialog.svelte';
  import RosterDialog from './RosterDialog.svelte';
  import SilenceDialog from './SilenceDialog.svelte';
  import Stations from './Stations.svelte';
  import UnitBoard from './UnitBoard.svelte';
  import type { WarningDesk } from './warning/warningdesk.svelte';

  const { desk, board, which, choose, close }: { desk: Desk; board: WarningDesk; which: DutyDialog; choose: (incident: string) => void; close: () => void } = $props();

  function showRoll(w: WarningView): void {
    board.show(w);
    close();
  }
</script>

{#if which === 'handover'}
  <HandoverDialog {desk} warnings={board.unfinished} show={showRoll} {close} />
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
{:else if which === 'warn'}
  <WarningForm {desk} warnings={board.warnings} sent={showRoll} {close} />
{:else if which === 'warnings'}
  <WarningsDialog all={board.all} show={showRoll} {close} />
{:else}
  <KeysDialog {close} />
{/if}
