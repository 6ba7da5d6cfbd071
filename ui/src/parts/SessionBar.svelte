<script lang="ts">
  import { clock, timeOf } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { say } from '../words/words.svelte';
  import Bar from './Bar.svelte';

  // Says that a watch has ended, or that a desk wants its password. A device card renews its session by itself.
  const { desk }: { desk: Desk } = $props();
  const { session } = $derived(desk);
</script>

{#if session.refused && session.way === 'password'}
  <Bar kind="silent" role="alert" rank="silent">
    <span><strong>{say('session.deaf')}</strong> {say('session.deaf.means')}</span>
    <button type="button" onclick={() => (desk.changing = true)}>{say('session.again')}</button>
  </Bar>
{:else if session.refused}
  <Bar kind="silent" role="alert" rank="silent">
    <span><strong>{say('card.refused')}</strong> {say('card.refused.means')}</span>
    <a href="/enrol">{say('card.anew')}</a>
  </Bar>
{:else if session.lapsed}
  <Bar kind="stale" role="alert" rank="silent">
    <span>{say('session.over.means')} <strong>{say('session.over.other')}</strong></span>
    <button type="button" onclick={() => (desk.changing = true)}>{say('session.again')}</button>
  </Bar>
{:else if session.ending}
  <Bar kind="stale" rank="note">
    <span>{say('session.ending', { time: timeOf(session.expires, clock.now).slice(0, 5) })}</span>
    <button type="button" onclick={() => (desk.changing = true)}>{say('session.go.on')}</button>
  </Bar>
{:else if session.reportsOnly}
  <Bar kind="silent" role="alert" rank="silent">
    <span><strong>{say('card.shut')}</strong> {say('card.shut.means')}</span>
  </Bar>
{:else if desk.renewal.due}
  <Bar kind="stale" rank="note">
    <span>{say('page.newer')}</span>
    <button type="button" onclick={() => window.location.reload()}>{say('page.renew')}</button>
  </Bar>
{/if}
