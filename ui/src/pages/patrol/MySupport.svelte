<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { maySettle, settle, standingCalls } from '../../lib/desk/support';
  import { isUnsent, sentTo } from '../../lib/duty/ownactions';
  import { clock } from '../../lib/time/clock.svelte';
  import CallLink from '../../parts/CallLink.svelte';
  import Responders from '../../parts/Responders.svelte';
  import { say, type Key } from '../../words/words.svelte';

  // Who responds to this person's call for support, and when they arrive.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  /** A call that no station has taken after so many ms is not getting through. */
  const takenWithin = 5_000;

  const me = $derived(desk.session.person?.id ?? '');
  const called = $derived(standingCalls(i, clock.now).find((s) => s.by === me));
  /** A call from this page that the incident does not show yet. */
  const sent = $derived(sentTo(desk, i.id, ['support_requested']).find((x) => x.state !== 'refused' && !(i.support ?? i.mine?.support)?.some((s) => s.event === x.event)));
  const open = $derived(Boolean(sent ?? (called && !called.fine)));
  const unsent = $derived(sent && isUnsent(sent));
  const stuck = $derived((clock.now, sent && unsent && (desk.feed.state !== 'up' || Date.now() - sent.made > takenWithin)));
  const unheard = $derived(stuck || (open && desk.county.policeCutOff));
  const settling = $derived(sentTo(desk, i.id, ['support_settled']).some(isUnsent));
  let asking = $state(false);
  let box = $state<HTMLElement>();

  // The button that calls is in the footer, and what stands above may be scrolled.
  $effect(() => {
    if (unheard || open) box?.scrollIntoView({ block: 'nearest' });
  });

  function title(): Key {
    if (unheard) return 'support.unheard';
    if (sent) return unsent ? 'support.sending' : 'patrol.support.sent';
    if (called?.settled_by) return called.settled_by === me ? 'support.settled.own' : 'support.settled.desk';
    if (called?.missed) return called.fine ? 'checkin.called.fine' : 'checkin.called';
    return called?.responders?.length ? 'phone.support.comes' : 'patrol.support.sent';
  }

  function fine(): void {
    asking = false;
    settle(desk, i, me);
  }
</script>

{#if called || sent}
  <section bind:this={box} class="card" role="status" aria-label={say('phone.support.comes')}>
    <strong>{say(title())}</strong>
    {#if unheard}<CallLink number="110" label="desk.responder.call" large />{/if}
    {#if called?.responders?.length}
      <Responders people={called.responders} />
    {:else if open && !unheard && !unsent}
      <p class="quiet">{say('phone.support.waits')}</p>
    {/if}
    {#if settling}<p>{say('checkin.waiting.called')}</p>
    {:else if open && maySettle(i) && !called?.missed}
      <!-- The second touch of a double tap lands on the question. -->
      {#if asking}
        <p class="ask">{say('support.fine.ask')}</p>
        <button type="button" onclick={fine}>{say('support.fine.yes')}</button>
        <button type="button" class="plain" onclick={() => (asking = false)}>{say('support.fine.no')}</button>
      {:else}<button type="button" class="fine" onclick={() => (asking = true)}>{say('support.fine')}</button>{/if}
    {/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: center;
    gap: 4px 0;
    padding: 6px 12px;
  }
  section > :global(:not(strong)) {
    grid-column: 1 / -1;
  }
  section > .fine {
    grid-area: 1 / 2;
  }
  .ask {
    min-height: 48px;
  }
</style>
