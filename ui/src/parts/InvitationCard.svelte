<script lang="ts">
  import type { Invitation } from '../lib/api/api';
  import { clock, timeOf } from '../lib/time/clock.svelte';
  import { phonesOpen } from '../lib/geo/placecode';
  import { say } from '../words/words.svelte';
  import QrCode from './QrCode.svelte';

  // An invitation to scan, read out or copy.
  const { invitation, copies = true, desk = false }: { invitation: Invitation; copies?: boolean; desk?: boolean } = $props();
  let copied = $state(false);
  let field = $state<HTMLInputElement>();

  async function copy(): Promise<void> {
    field?.select();
    copied = await navigator.clipboard.writeText(invitation.link).then(
      () => true,
      () => document.execCommand('copy'),
    );
  }
</script>

<div class="invitation">
  <QrCode text={invitation.link} label={say('invite.qr')} />
  <div class="words">
    {#if phonesOpen(invitation.link)}
      <p>{say(desk ? 'invite.desk' : 'invite.scan')}</p>
    {:else}
      <p class="notice">{say('invite.unreachable')}</p>
    {/if}
    {#if invitation.digits}
      <p class="quiet">{say(invitation.inviter ? 'invite.digits.from' : 'invite.digits', { address: new URL(invitation.link).host, station: invitation.inviter?.name ?? '' })}</p>
      <p class="digits figures">{invitation.digits}</p>
    {/if}
    <p class="quiet">{say('invite.until', { at: timeOf(invitation.until, clock.now).replace(/:\d\d$/, '') })}</p>
    {#if copies}
      <label>{say('invite.link')}<input bind:this={field} readonly value={invitation.link} onfocus={(e) => e.currentTarget.select()} /></label>
      <button type="button" onclick={copy}>{say(copied ? 'invite.copied' : 'invite.copy')}</button>
    {/if}
  </div>
</div>

<style>
  .invitation {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(240px, 1fr));
    gap: 20px;
    align-items: center;
  }
  .words {
    display: grid;
    gap: 10px;
  }
  .digits {
    font-size: 2.6em;
    font-weight: 700;
    line-height: 1.1;
    white-space: nowrap;
  }
</style>
