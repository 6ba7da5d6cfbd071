<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { isUnsent, sentTo } from '../lib/duty/ownactions';
  import { isStruck } from '../lib/incident/chase';
  import { formatWay } from '../lib/incident/way';
  import { say } from '../words/words.svelte';
  import SentMark from './SentMark.svelte';

  // Says whether a sighting was struck out. Its author, the leader and the desk can change that.
  const { desk, incident: i, clue, own }: { desk: Desk; incident: Shown; clue: string; own: boolean } = $props();

  const last = $derived(sentTo(desk, i.id, ['struck_out']).filter((item) => item.body.clue === clue).pop());
  const struck = $derived(last && isUnsent(last) ? !last.body.undo : isStruck(i, clue));
  const directs = $derived(i.may?.includes('struck_out') && i.may.includes('sectors_drawn'));
  /** An author who has not answered the alarm is sent no `may`. */
  const offered = $derived(i.chase && i.alarm.open && (own ? desk.county.knows(formatWay) : directs));
</script>

{#if struck}<strong role="status">{say('struck.done')}</strong>{/if}
{#if offered}
  <button type="button" class="plain" onclick={() => void desk.do(i.id, { kind: 'struck_out', clue, undo: struck })}>{say(struck ? 'struck.undo' : 'struck.do')}</button>
{/if}
{#if last && last.state !== 'taken'}<SentMark item={last} />{/if}
