<script lang="ts">
  import { hasBulletins } from '../../bulletin/who';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { dispatchRoles, has } from '../../lib/session/session.svelte';
  import { longestMute } from '../../lib/sound/sound.svelte';
  import { hourOf } from '../../lib/time/times';
  import LanguageButton from '../../parts/LanguageButton.svelte';
  import LinkMark from '../../parts/LinkMark.svelte';
  import Menu from '../../parts/Menu.svelte';
  import ThemeChoices from '../../parts/ThemeChoices.svelte';
  import { say } from '../../words/words.svelte';
  import { countUnits, type DutyDialog } from './board';
  import { keyOf } from './commands';
  import DueButton from './DueButton.svelte';
  import QueueLine from './QueueLine.svelte';
  import Ringing from './Ringing.svelte';
  import type { WarningDesk } from './warning/warningdesk.svelte';

  // Dialogs do not cover the header, so that alarms stay visible and another person can take over above an open form.
  const { desk, board, create, show, choose }: { desk: Desk; board: WarningDesk; create: () => void; show: (w: DutyDialog) => void; choose: (incident: string) => void } = $props();

  const now = $derived(desk.county.desks.find((d) => d.post === desk.county.station));
  const me = $derived(desk.session.person);
  /** The desk was handed to somebody else than who is signed in. */
  const other = $derived(now?.held && now.held.by !== me?.id ? now.held : undefined);
  const lost = $derived(desk.county.stations.filter((s) => !s.alive).length);
  let height = $state(0);
  /** On a narrow screen the alarms are the header's last line, and only that line stays at the top. */
  let alarms = $state(0);
  $effect(() => {
    document.documentElement.style.setProperty('--above', `${height}px`);
    return () => document.documentElement.style.removeProperty('--above');
  });
</script>

<header bind:offsetHeight={height} class={{ rings: alarms > 0 }} style:--scrolls="{alarms ? alarms + 13 - height : -height}px">
  <h1>{desk.county.stationName(desk.county.station) || say('dispatch.title')}</h1>
  {#if now}
    <button type="button" class="plain fact" title={say('handover.title')} onclick={() => show('handover')}>
      {other ? `${me?.name} · ${say('handover.desk', { person: desk.county.nameOf(other.by), time: hourOf(other.at) })}` : say('header.on_duty', { person: me?.name ?? '' })}
      {#if now.incoming}<strong>{say('handover.desk.incoming', { person: desk.county.nameOf(now.incoming.by) })}</strong>{/if}
    </button>
  {:else}<span class="quiet">{me?.name}</span>{/if}
  <LinkMark {desk} />
  <div class="ringing" bind:offsetHeight={alarms}><Ringing {desk} show={choose} /></div>
  {#if lost}<button type="button" class="lost" onclick={() => show('stations')}>{say('header.stations.lost', { n: lost })}</button>{/if}
  <DueButton {desk} show={choose} />
  {#if board.shown}<QueueLine {desk} {choose} back={() => board.leave()} />
  {:else}<button type="button" class="plain fact" onclick={() => show('units')}>{say('header.free', { n: countUnits(desk.county.units, 'free') })}</button>{/if}
  <time class="figures" title={clock.known ? undefined : say('time.unknown.means')}>{clock.known ? timeOf(clock.now, clock.now) : say('time.unknown')}</time>
  <button type="button" onclick={create}>{say('dispatch.new')} <kbd>N</kbd></button>
  <Menu label={say('desk.more')}>
    {#if desk.session.authenticated}<button type="button" onclick={() => (desk.changing = true)}>{say('change.person')}</button>{/if}
    {#if now}
      <button type="button" onclick={() => show('handover')}>{say('handover.title')} <kbd>{keyOf('handover')}</kbd></button>
      <button type="button" onclick={() => show('roster')}>{say('roster.title')} <kbd>{keyOf('roster')}</kbd></button>
      <button type="button" onclick={() => show('silence')}>{say('silence.title')}</button>
    {/if}
    {#if board.warnings.maySend}<button type="button" onclick={() => show('warn')}>{say('roll.send')}</button>{/if}
    {#if board.all.length}<button type="button" onclick={() => show('warnings')}>{say('roll.earlier')}</button>{/if}
    <button type="button" onclick={() => show('stations')}>{say('dispatch.stations')}</button>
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
    <button type="button" onclick={() => show('keys')}>{say('dispatch.keys')} <kbd>?</kbd></button>
    <LanguageButton />
    <div class="themes"><ThemeChoices /></div>
    {#if !desk.session.authenticated}<button type="button" onclick={() => void desk.leave()}>{say('app.leave')}</button>{/if}
  </Menu>
</header>

<style>
  header {
    position: relative;
    z-index: 2001;
    display: flex;
    align-items: center;
    gap: 4px 6px;
    min-height: 56px;
    padding: 5px 8px 5px 20px;
    border-bottom: 1px solid var(--line);
    background: var(--ground);
    white-space: nowrap;
  }
  h1 {
    font-size: 17px;
  }
  time {
    margin-right: 10px;
    font-size: 18px;
    font-weight: 700;
  }
  .ringing {
    flex: 1;
    min-width: 0;
  }
  header :global(.fact) {
    padding: 8px;
    color: var(--quiet);
    font-weight: 400;
  }
  header > button > kbd {
    margin-left: 6px;
  }
  .lost {
    padding: 8px 12px;
    background: var(--stale-ground);
    color: var(--stale-ink);
  }
  .themes {
    display: flex;
    border-top: 1px solid var(--line);
  }
  header :global(.menu .panel) {
    max-height: calc(100vh - 64px);
  }
  /* Ringing alarms need the room more than the post's name does. */
  @media (max-width: 1500px) {
    .rings h1 {
      position: absolute;
      clip: rect(0 0 0 0);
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
