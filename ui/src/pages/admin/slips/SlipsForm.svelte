<script lang="ts">
  import type { NotJoinedVillage, SlipsResponse, VoidSlipsResponse } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { clock } from '../../../lib/time/clock.svelte';
  import { reasonOf } from '../../../words/reason';
  import { plusDays } from '../../../lib/time/times';
  import Dialog from '../../../parts/Dialog.svelte';
  import { say } from '../../../words/words.svelte';
  import SlipPages from './SlipPages.svelte';
  import { dayWords, maxSlips, someOf } from './slips';

  // Makes or voids the slips of the people who are shown. changed reads the list again; until it has, the form is stale.
  const { client, villages, stale, changed }: { client: Client; villages: NotJoinedVillage[]; stale: boolean; changed: () => void } = $props();

  let days = $state(14);
  let busy = $state(false);
  let trouble = $state('');
  let voiding = $state(false);
  let voided = $state<number>();
  let made = $state.raw<SlipsResponse>();
  /** The people for whom the admin chose to print again. The choice never carries over to others. */
  let againFor = $state.raw<NotJoinedVillage[]>();

  const again = $derived(againFor === villages);
  const reached = $derived(villages.filter((v) => v.address));
  const unreached = $derived(villages.filter((v) => !v.address).flatMap((v) => v.people));
  const holders = $derived(villages.flatMap((v) => v.people).filter((p) => p.slip_until));
  const chosen = $derived(reached.flatMap((v) => v.people).filter((p) => again || !p.slip_until));
  const hosts = $derived(reached.map((v) => new URL(v.address ?? '').host).filter((host, k, all) => all.indexOf(host) === k));

  async function send(what: () => Promise<void>): Promise<void> {
    [busy, trouble, voided, voiding] = [true, '', undefined, false];
    await what().catch((e: unknown) => (trouble = reasonOf(e)));
    busy = false;
    changed();
  }

  function make(e: SubmitEvent): void {
    e.preventDefault();
    const ask = { people: chosen.map((p) => p.id), days, voids: chosen.filter((p) => p.slip_until).length };
    void send(async () => void (made = await client.change<SlipsResponse>('/v1/slips', ask)));
  }

  function voidSlips(): void {
    const people = holders.map((p) => p.id);
    void send(async () => void ({ voided } = await client.change<VoidSlipsResponse>('/v1/slips/void', { people })));
  }
</script>

<form class="card" aria-label={say('slips.make.title')} onsubmit={make}>
  <h2>{say('slips.make.title')}</h2>
  <label>
    {say('slips.days')}
    <select bind:value={days}>
      {#each [14, 7, 3] as n (n)}<option value={n}>{say('slips.days.n', { n, day: dayWords(plusDays(clock.now, n - 1)) })}</option>{/each}
    </select>
  </label>
  {#if holders.length}
    <fieldset>
      <legend>{say('slips.earlier', { n: holders.length })}</legend>
      <label class="choice"><input type="radio" name="earlier" checked={!again} onchange={() => (againFor = undefined)} />{say('slips.earlier.keep')}</label>
      <label class="choice"><input type="radio" name="earlier" checked={again} onchange={() => (againFor = villages)} />{say('slips.earlier.void', { n: holders.length })}</label>
    </fieldset>
  {/if}
  {#if unreached.length}<p role="alert" class="notice">{say('slips.unreachable', { n: unreached.length })}</p>{/if}
  {#if chosen.length > maxSlips}<p role="alert" class="notice">{say('slips.too', { n: maxSlips })}</p>{/if}
  {#if trouble}<p role="alert" class="notice">{trouble}</p>{/if}
  {#if voided !== undefined}<p role="status">{say('slips.void.done', { n: voided })}</p>{/if}
  <button class="act" disabled={busy || stale || !chosen.length || chosen.length > maxSlips}>
    {busy ? say('slips.making') : chosen.length ? say('slips.make', { n: chosen.length }) : say('slips.make.none')}
  </button>
  {#if holders.length}<button type="button" disabled={busy || stale} onclick={() => (voiding = true)}>{say('slips.void', { n: holders.length })}</button>{/if}
  {#if hosts.length}<p class="quiet">{say('slips.address', { address: someOf(hosts, 3) })}</p>{/if}
  {#if reached.some((v) => !v.public)}<p class="notice">{say('slips.private')}</p>{/if}
</form>

{#if voiding}
  <Dialog title={say('slips.void', { n: holders.length })} close={() => (voiding = false)}>
    <p>{say('slips.void.means', { names: someOf(holders.map((p) => p.name)) })}</p>
    <div class="pair">
      <button type="button" onclick={() => (voiding = false)}>{say('slips.void.not')}</button>
      <button type="button" class="act" onclick={voidSlips}>{say('slips.void.do')}</button>
    </div>
  </Dialog>
{/if}
{#if made}<SlipPages {made} close={() => (made = undefined)} />{/if}

<style>
  form {
    padding: 16px 18px;
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: 1.1em;
  }
  legend {
    font-weight: 700;
  }
  .pair {
    display: flex;
    justify-content: flex-end;
    gap: 12px;
    margin-top: 16px;
  }
</style>
