<script lang="ts">
  import type { VillagePage } from '../../bulletin/bulletin.svelte';
  import BulletinSheet from './BulletinSheet.svelte';
  import ProposalForm from './ProposalForm.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import AlarmCard from './AlarmCard.svelte';
  import Booking from './Booking.svelte';
  import Choices from './Choices.svelte';
  import Choose from './Choose.svelte';
  import Code from './Code.svelte';
  import ErrandForm from './ErrandForm.svelte';
  import HeldSheet from './HeldSheet.svelte';
  import Lookup from './Lookup.svelte';
  import NewPhone from './NewPhone.svelte';
  import Notice from './Notice.svelte';
  import Receipt from './Receipt.svelte';
  import Report from './Report.svelte';
  import SelfTest from './SelfTest.svelte';
  import type { Visit } from './visit.svelte';

  // The area beside the panic button; it shows one thing at a time.
  const { desk, visit, page }: { desk: Desk; visit: Visit; page: VillagePage } = $props();

  const front = $derived(visit.front);
  const call = $derived(front.at === 'call' ? visit.calls.find((c) => c.id === front.id) : undefined);
</script>

{#if front.at === 'alarm'}
  {#key front.incident}<AlarmCard {desk} {visit} id={front.incident} />{/key}
{:else if call}
  {#key call.id}<Receipt {desk} {visit} id={call.incident} item={visit.itemOf(call)} {call} />{/key}
{:else if front.at === 'found'}
  {#key front.incident}<Receipt {desk} {visit} id={front.incident} />{/key}
{:else if front.at === 'bulletin'}
  <BulletinSheet {desk} {visit} {page} />
{:else if front.at === 'report' && front.category === 'proposal'}
  <ProposalForm {desk} {visit} {page} />
{:else if front.at === 'report' && front.category === 'errand'}
  <ErrandForm {desk} {visit} />
{:else if front.at === 'report'}
  {#key front.category}<Report {desk} {visit} id={front.category} />{/key}
{:else if front.at === 'booking'}
  {#key front.category}<Booking {desk} {visit} id={front.category} />{/key}
{:else if front.at === 'choices'}
  <Choices {desk} {visit} door={front.door} />
{:else if front.at === 'lookup'}
  <Lookup {desk} {visit} />
{:else if front.at === 'phone'}
  <NewPhone {visit} />
{:else if front.at === 'held'}
  <HeldSheet {desk} {visit} />
{:else if front.at === 'notice'}
  <Notice {desk} {visit} />
{:else if front.at === 'code'}
  <Code {visit} />
{:else if front.at === 'test'}
  <SelfTest {desk} {visit} />
{:else if front.at === 'silent'}
  <section class="silent">
    <p>{say('kiosk.receipt.silent')}</p>
    <button type="button" class="plain" onclick={visit.home}>{say('kiosk.done')}</button>
  </section>
{:else}
  <Choose {desk} {visit} />
{/if}

<style>
  .silent {
    flex: 1;
    display: grid;
    align-content: center;
    justify-items: center;
    gap: 24px;
    color: var(--quiet);
  }
</style>
