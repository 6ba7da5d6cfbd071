<script lang="ts">
  import { villageReads } from '../../lib/county/categories';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isTakingBack, stands } from '../../lib/desk/undo';
  import { isUnsent, sentTo } from '../../lib/duty/ownactions';
  import { isClosed } from '../../lib/incident/closed';
  import { incidentOf, type Item } from '../../lib/outbox/item';
  import Slip from '../../parts/Slip.svelte';
  import { say } from '../../words/words.svelte';
  import Closing from './Closing.svelte';

  // Who has the small matter that was just reported from this phone, and the way to take it back.
  const { desk, sent, dropped }: { desk: Desk; sent: Item; /** it was taken back before it left */ dropped: () => void } = $props();

  const id = $derived(sent.incident ?? incidentOf(sent.id));
  const i = $derived(desk.county.incidents.get(id));
  const inVillage = $derived(!('kind' in sent.body) && villageReads(desk.county.category(sent.body.category), sent.body.answers ?? {}));
  const last = $derived(sentTo(desk, id, ['accepted', 'feedback']).filter((s) => stands(desk, s)).pop());
</script>

<Slip {desk} report={sent} {dropped} />
{#if isTakingBack(desk, id)}
  <!-- Slip says that it waits. -->
{:else if i && isClosed(i)}<p role="status"><strong>{say(i.status === 'cancelled' || i.status === 'void' ? 'phone.report.void' : 'phone.report.closed')}</strong></p>
{:else if last?.body.kind === 'feedback'}<Closing {desk} unsent={isUnsent(last)} />
{:else if last}<p role="status"><strong>{say('phone.report.yours')}</strong></p>
{:else if i}<p role="status"><strong>{say(inVillage ? 'receipt.village' : 'kiosk.coming.office')}</strong></p>{/if}
