<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { sentTo } from '../lib/duty/ownactions';
  import { hourOf } from '../lib/time/times';
  import { say } from '../words/words.svelte';
  import StrikeOut from './StrikeOut.svelte';

  // The viewer's own latest sightings, for somebody who cannot read clues.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const sent = $derived(sentTo(desk, i.id, ['clue']).filter((item) => item.body.seen).pop());
  const latest = $derived(sent?.event && sent.state === 'taken' ? [{ event: sent.event, at: sent.body.seen_at ?? sent.made }] : []);
  /** A station lists them only for somebody who takes part. A kiosk's earlier ones are other people's. */
  const own = $derived(desk.page === 'kiosk' ? latest : (i.mine?.sightings ?? latest));
</script>

{#each own as s (s.event)}
  <p>{say('struck.own', { time: hourOf(s.at) })} <StrikeOut {desk} incident={i} clue={s.event} own /></p>
{/each}
