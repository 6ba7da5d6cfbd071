<script lang="ts">
  import { untrack } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import { leaderOf } from '../lib/county/colleagues';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { ownStep, sentTo } from '../lib/duty/ownactions';
  import { tab } from '../lib/browser/storage';
  import Bar from '../parts/Bar.svelte';
  import { categoryWords } from '../words/phrases';
  import { say } from '../words/words.svelte';
  import { leads, nameOf } from './lead';

  // Tells a person, with a tone, that he has got or lost the lead, or that somebody else took it before him.
  const { desk, incident: i, open }: { desk: Desk; incident: Shown; /** absent: the incident is on the screen */ open: (() => void) | undefined } = $props();

  const key = $derived(`hive.leads.${desk.session.person?.id}.${i.id}`);
  const leader = $derived(leaderOf(desk.county, i));
  const own = $derived(leads(desk, i));
  /** Whether he believes that he leads. */
  let believes = $derived(tab.read(key) !== null);
  /** The lead is as he has just decided, or he has left: he needs no telling. */
  const meant = $derived.by(() => {
    const decided = sentTo(desk, i.id, ['led']).pop();
    if (!decided || decided.state === 'refused' || decided.body.person !== leader?.person) return !own && ownStep(desk, i) === 'released';
    return !decided.event || decided.event === i.team?.saw;
  });
  const unread = $derived(own !== believes && !meant);

  function believe(now: boolean): void {
    if (now) tab.write(key, '1');
    else tab.drop(key);
    believes = now;
  }

  $effect(() => {
    if (meant) believe(own);
  });

  $effect(() => {
    if (unread) desk.sound.play('assigned');
  });

  // Of two who take the lead at once, the second is refused. This bar names the first, which the general notice cannot.
  $effect(() => {
    const lost = sentTo(desk, i.id, ['led']).find((item) => item.state === 'refused' && item.problem?.code === 'stale' && item.body.person === desk.session.person?.id);
    if (!lost || !leader || own || i.team?.saw === lost.body.saw) return;
    untrack(() => {
      for (const n of desk.notices.filter((n) => n.id === lost.event)) desk.dismiss(n);
      desk.outbox.forget(lost.id);
      believe(true);
    });
  });

  function read(): void {
    believe(own);
    if (own) open?.();
  }
</script>

{#if unread}
  <Bar kind="stale" role="alert" rank="order">
    <span>
      {#if open}{categoryWords(desk.county.category(i.category), i.category)} ·{/if}
      <strong>{own ? say('team.told.yours') : leader ? say('team.told.other', { name: nameOf(leader) }) : say('team.told.nobody')}</strong>
    </span>
    <button type="button" onclick={read}>{say(own && open ? 'team.open' : 'app.ok')}</button>
  </Bar>
{/if}
