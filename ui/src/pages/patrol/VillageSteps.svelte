<script lang="ts">
  import { isUnsent, sentSteps, sentTo } from '../../lib/duty/ownactions';
  import { isCommitted } from '../../lib/incident/participation';
  import { isAskedToMediate } from '../../lib/incident/village';
  import { clock } from '../../lib/time/clock.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import { askedWords } from '../../words/village';
  import { say } from '../../words/words.svelte';
  import { isFinished } from './closing.svelte';
  import Settling from './Settling.svelte';
  import { sendTogether } from '../../lib/desk/undo';
  import SupportButton from './SupportButton.svelte';
  import type { Task } from './task.svelte';

  // A small matter that the village settles itself: one takes it, and either settles it or asks for help. Who sees at once
  // that it is not for the village hands it up without taking it.
  const { task }: { task: Task } = $props();

  const { desk, incident: i, part } = $derived(task);
  const taken = $derived(isCommitted(part));
  /** She has taken it, and no frame says so yet. That frame also says whom she may ask for help. */
  const taking = $derived(!taken && task.step === 'accepted' ? sentSteps(desk, i).pop() : undefined);
  const awaitsFrame = $derived(Boolean(taking) && desk.feed.state === 'up');
  /** The village may be told anew after it handed the matter up. */
  const told = $derived(i.turns?.filter((t) => t.first).pop()?.at ?? '');
  const handed = $derived(part.step === 'released' && (i.mine?.at ?? '') > told);
  const handing = $derived(sentTo(desk, i.id, ['returned']).some(isUnsent));
</script>

{#if taken}<Settling {task} />
{:else if !i.offered || (handed && !i.coming)}<p role="status">{say('village.handed')}</p>
{:else}
  {#if taking}<p><SentMark item={taking} /></p>
  {:else}<p class="quiet">{isAskedToMediate(i, desk.session.person) ? say('work.mediator.wanted') : i.coming ? say('village.taken') : askedWords(i, clock.now)}</p>{/if}
  <button type="button" class="act big" disabled={Boolean(taking)} onclick={() => void desk.do(i.id, { kind: 'accepted' })}>{say('village.take')}</button>
{/if}
{#if !isFinished(desk, i)}
  {#if task.disputes}<button type="button" disabled={handing} onclick={() => void sendTogether(desk, i.id, [{ kind: 'returned', reason: 'unfixed' }])}>{say('work.unfixed')}</button>
  {:else if taken || (i.offered && !(i.coming || handed))}<button type="button" disabled={awaitsFrame} onclick={() => (task.sheet = 'cannot')}>{say('work.cannot')}</button>{/if}
{/if}
{#if taken && !task.paperwork}<SupportButton {desk} incident={i} />{/if}
