<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import { isCall } from '../lib/county/county.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { has } from '../lib/session/session.svelte';
  import { say } from '../words/words.svelte';
  import CallLink from './CallLink.svelte';

  // Says that a report came from a resident's phone and nobody has confirmed it, with the button that does.
  // With ringBack it offers the caller's number, which a phone is sent for a call for help by telephone.
  const { desk, incident: i, ringBack = false, marked = true }: { desk: Desk; incident: Shown; ringBack?: boolean; /** false: only the number */ marked?: boolean } = $props();

  /** People called to an alarm are not sent what they may do: the rules let grid leaders confirm. */
  const may = $derived(i.may?.includes('confirmed') ?? has(desk.session.person, ['grid_leader']));
  const told = $derived(desk.outbox.items.some((x) => x.path.includes(i.id) && 'kind' in x.body && x.body.kind === 'confirmed' && x.state !== 'refused'));
</script>

{#if ringBack && i.caller?.number}
  <p class="notice">
    <strong>{i.caller.name ?? ''}</strong> <CallLink number={i.caller.number} />
    {#if !i.source || isCall(i.raised_by)}<br />{say('lifeline.rang')}{/if}
  </p>
{/if}
{#if i.unconfirmed && marked}
  <div class="notice" role="note">
    <p><strong>{say('unconfirmed')}</strong> {say(i.waves?.length && !i.sealed ? 'unconfirmed.what' : 'unconfirmed.everyday')}</p>
    {#if told}<strong>{say('unconfirmed.told')}</strong>
    {:else if may}<button type="button" onclick={() => void desk.do(i.id, { kind: 'confirmed' })}>{say('unconfirmed.yes')}</button>{/if}
  </div>
{/if}

<style>
  div {
    display: flex;
    align-items: center;
    gap: 12px;
  }
  p {
    flex: 1;
    min-width: 0;
  }
  button {
    flex: none;
  }
</style>
