<script lang="ts">
  import { hasBulletins } from '../../bulletin/who';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { dispatchRoles, has } from '../../lib/session/session.svelte';
  import { longestMute } from '../../lib/sound/sound.svelte';
  import PageButtons from '../../parts/PageButtons.svelte';
  import LinkMark from '../../parts/LinkMark.svelte';
  import Menu from '../../parts/Menu.svelte';
  import { say } from '../../words/words.svelte';
  import type { DutyDialog } from './board';
  import DueStrip from './DueStrip.svelte';
  import Ringing from './Ringing.svelte';

  // Dialogs do not cover the header, so that alarms stay visible and another person can take over above an open form.
  const {
    desk,
    create,
    help,
    show,
    choose,
  }: { desk: Desk; create: () => void; help: () => void; show: (w: DutyDialog) => void; choose: (incident: string) => void } = $props();

  const now = $derived(desk.county.desks.find((d) => d.post === desk.county.station));
  let height = $state(0);
  /** On a narrow screen the alarms are the header's last line, and only that line stays at the top. */
  let alarms = $state(0);
  $effect(() => {
    document.documentElement.style.setProperty('--above', `${height}px`);
    return () => document.documentElement.style.removeProperty('--above');
  });
</script>

<header bind:offsetHeight={height} class:rings={alarms > 0} style:--scrolls="{alarms ? alarms + 13 - height : -height}px">
  <h1>{say('dispatch.title')}</h1>
  <span class="name">{desk.session.person?.name}</span>
  <LinkMark {desk} />
  <div class="ringing" bind:offsetHeight={alarms}><Ringing {desk} show={choose} /></div>
  <DueStrip {desk} show={choose} />
  {#if now}
    <button type="button" class="plain" onclick={() => show('handover')}>
      {now.held
        ? say('handover.desk', { person: desk.county.nameOf(now.held.by), time: timeOf(now.held.at, clock.now).slice(0, -3) })
        : say('handover.desk.none')}
      {#if now.incoming}<strong>{say('handover.desk.incoming', { person: desk.county.nameOf(now.incoming.by) })}</strong>{/if}
    </button>
  {/if}
  <time class="figures">{timeOf(clock.now, clock.now)}</time>
  <button type="button" class="act" onclick={create}>{say('dispatch.new')} <kbd>N</kbd></button>
  <PageButtons />
  {#if desk.session.authenticated}
    <button type="button" class="plain" onclick={() => (desk.changing = true)}>{say('change.person')}</button>
  {/if}
  <Menu label={say('desk.more')}>
    {#if now}
      <button type="button" onclick={() => show('roster')}>{say('roster.title')} <kbd>R</kbd></button>
      <button type="button" onclick={() => show('silence')}>{say('silence.title')}</button>
    {/if}
    {#if desk.session.authenticated}
      <!-- The new tab shares this desk's session: the browser copies the tab's storage to it. -->
      <a href="/history" target="_blank" rel="opener">{say('page.history')}</a>
      {#if has(desk.session.person, ['admin'])}<a href="/admin" target="_blank" rel="opener">{say('start.own.admin')}</a>{/if}
    {:else}
      <a href="/history?person={desk.session.person?.id ?? ''}" target="_blank">{say('page.history')}</a>
    {/if}
    {#if !desk.sound.locked}
      <button type="button" onclick={() => desk.sound.mute(longestMute, desk.session.person?.name ?? '')}>{say('sound.mute')}</button>
    {/if}
    {#if hasBulletins(desk) && has(desk.session.person, dispatchRoles)}<button type="button" onclick={() => show('bulletin')}>{say('bulletin.title')}</button>{/if}
    <button type="button" onclick={() => show('held')}>{say('held.title')}</button>
    <button type="button" onclick={help}>{say('dispatch.keys')} <kbd>?</kbd></button>
    {#if !desk.session.authenticated}<button type="button" onclick={() => void desk.leave()}>{say('app.leave')}</button>{/if}
  </Menu>
</header>

<style>
  header {
    position: relative;
    z-index: 2001;
    display: flex;
    align-items: center;
    gap: 4px 14px;
    min-height: 58px;
    padding: 6px 14px 6px 20px;
    border-bottom: 1px solid var(--line);
    background: var(--ground);
    white-space: nowrap;
  }
  h1 {
    font-size: 17px;
  }
  time {
    font-size: 18px;
    font-weight: 700;
  }
  .name {
    color: var(--quiet);
  }
  .ringing {
    flex: 1;
    min-width: 0;
  }
  header :global(.plain) {
    padding: 8px 10px;
    color: var(--quiet);
    font-weight: 500;
  }
  /* Ringing alarms need the room more than the names do. */
  @media (max-width: 1500px) {
    header {
      gap: 4px 8px;
    }
    h1 {
      position: absolute;
      clip: rect(0 0 0 0);
    }
    header :global(.mark .at),
    .rings :global(.mark.up .quiet) {
      display: none;
    }
  }
  @media (max-width: 1100px) {
    header {
      position: sticky;
      top: var(--scrolls);
      flex-wrap: wrap;
      gap: 0 8px;
      padding: 6px 12px;
    }
    .ringing {
      flex-basis: 100%;
      order: 9;
    }
    .rings .ringing {
      margin-top: 6px;
    }
  }
</style>
