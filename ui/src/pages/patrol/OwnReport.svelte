<script lang="ts">
  import { villageReads } from '../../lib/county/categories';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isUnsent, sentTo } from '../../lib/duty/ownactions';
  import { isClosed } from '../../lib/incident/closed';
  import { incidentOf, type Item } from '../../lib/outbox/outbox.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { say } from '../../words/words.svelte';
  import { heldFor } from './closing.svelte';
  import Closing from './Closing.svelte';

  // Who has the small matter that was just reported from this phone, and the moment in which its outcome can be taken back.
  const { desk, sent }: { desk: Desk; sent: Item } = $props();

  const id = $derived(sent.incident ?? incidentOf(sent.id));
  const i = $derived(desk.county.incidents.get(id));
  const held = $derived(heldFor(desk, incidentOf(sent.id)));
  const left = $derived((clock.now, held ? Math.max(1, Math.ceil((held.until - Date.now()) / 1000)) : 0));
  const inVillage = $derived(!('kind' in sent.body) && villageReads(desk.county.category(sent.body.category), sent.body.answers ?? {}));
  const last = $derived(sentTo(desk, id, ['accepted', 'feedback']).filter((s) => s.state !== 'refused').pop());
</script>

{#if held}
  <p role="status"><strong>{say('work.held', { what: held.what })}</strong></p>
  <button type="button" class="figures" onclick={held.undo}>{say('patrol.undo', { n: left })}</button>
{:else if i && isClosed(i)}<p role="status"><strong>{say('phone.report.closed')}</strong></p>
{:else if last?.body.kind === 'feedback'}<Closing {desk} unsent={isUnsent(last)} />
{:else if last}<p role="status"><strong>{say('phone.report.yours')}</strong></p>
{:else if i}<p role="status"><strong>{say(inVillage ? 'receipt.village' : 'kiosk.coming.office')}</strong></p>{/if}

<style>
  button {
    width: 100%;
    min-height: 64px;
    margin: 8px 0 16px;
  }
</style>
