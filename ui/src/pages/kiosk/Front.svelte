<script lang="ts">
  import type { VillagePage } from '../../bulletin/bulletin.svelte';
  import type { WarningView } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import WarningTile from '../../parts/WarningTile.svelte';
  import { say } from '../../words/words.svelte';
  import AlarmCard from './AlarmCard.svelte';
  import Code from './Code.svelte';
  import Doors from './Doors.svelte';
  import Forms from './Forms.svelte';
  import HeldSheet from './HeldSheet.svelte';
  import Lookup from './Lookup.svelte';
  import NewPhone from './NewPhone.svelte';
  import OngoingSheet from './OngoingSheet.svelte';
  import ReadAloud from './ReadAloud.svelte';
  import Receipt from './Receipt.svelte';
  import SelfTest from './SelfTest.svelte';
  import type { Visit } from './visit.svelte';

  // The area beside the panic button; it shows one thing at a time.
  const { desk, visit, page, warnings }: { desk: Desk; visit: Visit; page: VillagePage; warnings: WarningView[] } = $props();

  const front = $derived(visit.front);
  const call = $derived(front.at === 'call' ? visit.calls.find((c) => c.id === front.id) : undefined);
</script>

{#if front.at === 'alarm'}
  {#key front.incident}<AlarmCard {desk} {visit} id={front.incident} />{/key}
{:else if call}
  {#key call.id}<Receipt {desk} {visit} id={call.incident} item={visit.itemOf(call)} {call} />{/key}
{:else if front.at === 'found'}
  {#key front.incident}<Receipt {desk} {visit} id={front.incident} />{/key}
{:else if front.at === 'ongoing'}
  <OngoingSheet {desk} {visit} />
{:else if front.at === 'lookup'}
  <Lookup {desk} {visit} />
{:else if front.at === 'phone'}
  <NewPhone {visit} />
{:else if front.at === 'held'}
  <HeldSheet {desk} {visit} />
{:else if front.at === 'code'}
  <Code {visit} />
{:else if front.at === 'test'}
  <SelfTest {desk} {visit} />
{:else}
  <Forms {desk} {visit} {page} {warnings}>
    <section>
      {#if warnings[0]}
        <WarningTile {desk} warning={warnings.find((w) => !w.terms.drill) ?? warnings[0]} all={warnings} full open={() => visit.go({ at: 'warning' })} />
      {:else}
        <div>
          <h2>{say('kiosk.choose')}</h2>
          <ReadAloud />
        </div>
      {/if}
      <Doors categories={desk.county.categories} go={(to) => visit.go(to)} last={{ id: 'lookup', title: say('kiosk.lookup'), urgent: false, to: { at: 'lookup' } }} />
    </section>
  </Forms>
{/if}

<style>
  section {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: var(--gap, 8px);
  }
  div {
    display: flex;
    align-items: center;
    justify-content: space-between;
    height: 48px;
  }
  h2 {
    font-size: var(--title, 22px);
    line-height: 1.1;
  }
</style>
