<script lang="ts" module>
  import { later } from '../../parts/later.svelte';

  const Booking = later(() => import('./Booking.svelte'));
  const BulletinSheet = later(() => import('./BulletinSheet.svelte'));
  const ErrandForm = later(() => import('./ErrandForm.svelte'));
  const Notice = later(() => import('./Notice.svelte'));
  const ProposalForm = later(() => import('./ProposalForm.svelte'));
  const WarningSheet = later(() => import('./WarningSheet.svelte'));
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { VillagePage } from '../../bulletin/bulletin.svelte';
  import type { WarningView } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import Choices from './Choices.svelte';
  import Report from './Report.svelte';
  import type { Visit } from './visit.svelte';

  // The views that a kiosk and a resident's phone have in common. children is the first page.
  const { desk, visit, page, warnings, where, village, children }: {
    desk: Desk;
    visit: Visit;
    page: VillagePage;
    warnings: WarningView[];
    /** Asks a phone for the place of a report. */
    where?: Snippet<[readers: string, typed: boolean]>;
    /** Asks for the village, where the page knows none. */
    village?: Snippet | undefined;
    children: Snippet;
  } = $props();

  const front = $derived(visit.front);
</script>

{#if front.at === 'bulletin'}
  <BulletinSheet {desk} {visit} {page} />
{:else if front.at === 'warning'}
  <WarningSheet {desk} {warnings} close={visit.home} />
{:else if front.at === 'report' && front.category === 'proposal'}
  <ProposalForm {desk} {visit} {page} {village} />
{:else if front.at === 'report' && front.category === 'errand'}
  <ErrandForm {desk} {visit} {village} />
{:else if front.at === 'report'}
  {#key front.category}<Report {desk} {visit} id={front.category} {where} />{/key}
{:else if front.at === 'booking'}
  {#key front.category}<Booking {desk} {visit} id={front.category} {village} />{/key}
{:else if front.at === 'choices'}
  <Choices {desk} {visit} door={front.door} />
{:else if front.at === 'notice'}
  <Notice {desk} {visit} />
{:else if front.at === 'silent'}
  <section class="quiet">
    <p>{say('kiosk.receipt.silent')}</p>
    <button type="button" class="plain" onclick={visit.home}>{say('kiosk.done')}</button>
  </section>
{:else}
  {@render children()}
{/if}

<style>
  section {
    flex: 1;
    display: grid;
    align-content: center;
    justify-items: center;
    gap: 24px;
  }
</style>
