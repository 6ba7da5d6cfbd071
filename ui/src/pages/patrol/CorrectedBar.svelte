<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { correctedSinceAnswer } from '../../lib/incident/corrections';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isComing, ownStep } from '../../lib/duty/ownactions';
  import { tab } from '../../lib/browser/storage';
  import Bar from '../../parts/Bar.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { whereWords } from '../../lib/desk/where';

  // Tells somebody who is on his way, with a tone, that what it is, how bad or where has changed, or that it is dangerous there.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const key = $derived(`hive.corrected.${desk.session.person?.id}.${i.id}`);
  /** A station of an earlier release gives only the time, which changes when the correction is recorded. */
  const latest = $derived([i.correction ?? i.corrected_at, i.grade, i.danger].join());
  /** What the person knew on setting out, or has dismissed since. Empty: not the latest. Null: he has not set out. */
  let known = $derived(tab.read(key));
  const step = $derived(ownStep(desk, i));
  const unread = $derived(known !== null && known !== latest ? latest : '');

  // Times count only for an answer given elsewhere: one given here may reach a station after a correction that he has not seen.
  $effect(() => {
    if (step && !isComing(step)) remember(null);
    else if (step && known === null) remember(correctedSinceAnswer(i, desk.session.person?.id) ? '' : latest);
  });

  $effect(() => {
    if (unread) desk.sound.play('assigned');
  });

  function remember(correction: string | null): void {
    if (correction === null) tab.drop(key);
    else tab.write(key, correction);
    known = correction;
  }
</script>

{#if unread}
  {const what = $derived(`${say(`grade.${i.grade}`)} ${categoryWords(desk.county.category(i.category), i.category)}`)}
  <Bar kind="stale" role="alert" rank="order">
    <span>{say('correct.told', { what: i.danger ? say('correct.danger', { what }) : what, place: whereWords(desk, i.place) })}</span>
    <button type="button" onclick={() => remember(unread)}>{say('app.ok')}</button>
  </Bar>
{/if}
