<script lang="ts">
  import type { InputChange, InputView } from '../../../lib/api/api';
  import { clock, timeOf } from '../../../lib/time/clock.svelte';
  import type { County } from '../../../lib/county/county.svelte';
  import Dialog from '../../../parts/Dialog.svelte';
  import { say } from '../../../words/words.svelte';
  import InputAddress from './InputAddress.svelte';
  import InputFacts from './InputFacts.svelte';
  import { minutesIn } from './inputform';
  import { type Inputs, refusalOf } from './inputs.svelte';
  import { doubtOf, inForce, modeAt, modeWords, testMinutes, testStep, troublesOf } from './inputstatus';
  import { reveal } from '../reveal';

  // One input: how it is, and what can be done to it.
  interface Props {
    inputs: Inputs;
    county: County;
    stationName: (id: string) => string;
    input: InputView;
    edit: () => void;
    /** said tells the clerk what happened. */
    close: (said?: string) => void;
  }
  const { inputs, county, stationName, input: v, edit, close }: Props = $props();

  const pauses = [
    ['hours', 2 * minutesIn.hours],
    ['day', minutesIn.days],
    ['week', 7 * minutesIn.days],
  ] as const;

  let asking = $state<'pause' | 'new_secret' | 'revoke'>();
  let busy = $state(false);
  let trouble = $state('');
  /** A test has run while this sheet was open. */
  let tested = $state(false);
  const mode = $derived(modeAt(v, clock.now));
  const made = $derived(inputs.addresses.get(v.id));
  const notices = $derived([...troublesOf(v), doubtOf(v, clock.now)].filter(Boolean));

  $effect(() => {
    if (mode !== 'on') tested = mode === 'testing';
  });

  async function send(change: InputChange): Promise<void> {
    [busy, trouble, asking] = [true, '', undefined];
    try {
      const done = await inputs.change(v, change);
      if (done.mode === 'revoked') close(say(inForce(done) ? 'inputs.revoked' : 'inputs.revoked.behind', { name: done.name }));
    } catch (e) {
      trouble = refusalOf(e);
    }
    busy = false;
  }

  const focus = (heading: HTMLElement): void => heading.focus();
</script>

<section class="card" aria-label={v.name} aria-busy={busy}>
  <div class="head">
    <div class="buttons">
      <h2 tabindex="-1" {@attach focus}>{v.name}</h2>
      <span class={['figures', { notice: mode !== 'on' }]}>{modeWords(v, clock.now)}</span>
    </div>
    <button type="button" class="plain back" onclick={() => close()}>{say('inputs.back')}</button>
  </div>
  {#each notices as notice, k (k)}<p class="notice">{notice}</p>{/each}
  {#if made}{#key made}<div {@attach reveal}><InputAddress {made} done={() => inputs.addresses.delete(v.id)} /></div>{/key}{/if}
  <div role="status" class="test">
    {#if mode === 'testing'}
      {const { step, at } = $derived(testStep(v))}
      <p class="notice step {step}">{say(`inputs.test.${step}`, { time: timeOf(at, clock.now) })}</p>
      {#if step !== 'wait'}<p>{say('inputs.test.means', { time: timeOf(v.until, clock.now) })}</p>{/if}
    {:else if tested && mode === 'on' && inForce(v)}
      <p><strong>{say('inputs.test.over')}</strong></p>
    {/if}
  </div>
  <div class="buttons">
    {#if mode === 'on'}
      <button type="button" class="act" aria-describedby="input-test" disabled={busy} onclick={() => send({ do: 'test', minutes: testMinutes })}>{say('inputs.test')}</button>
    {:else}
      <button type="button" class="act" disabled={busy} onclick={() => send({ do: 'resume' })}>{say(mode === 'testing' ? 'inputs.test.end' : 'inputs.resume')}</button>
    {/if}
    <button type="button" disabled={busy} onclick={() => (asking = 'pause')}>{say('inputs.pause')}</button>
    <button type="button" disabled={busy} onclick={edit}>{say('inputs.edit')}</button>
  </div>
  {#if mode === 'on'}<small class="quiet" id="input-test">{say('inputs.test.about', { n: testMinutes })}</small>{/if}
  {#if trouble}<p class="notice" role="alert" {@attach reveal}>{trouble}</p>{/if}
  <InputFacts input={v} {county} station={stationName(v.station)} />
  <div class="buttons">
    <button type="button" disabled={busy} onclick={() => (asking = 'new_secret')}>{say('inputs.new_secret')}</button>
    <button type="button" disabled={busy} onclick={() => (asking = 'revoke')}>{say('inputs.revoke')}</button>
  </div>
</section>

{#if asking}
  {const what = $derived(asking)}
  <Dialog title={say(`inputs.${what}`)} close={() => (asking = undefined)}>
    <p>{say(`inputs.${what}.means`, { name: v.name })}</p>
    <div class="buttons answers">
      {#if what === 'pause'}
        {#each pauses as [name, minutes] (name)}<button type="button" onclick={() => send({ do: 'pause', minutes })}>{say(`inputs.pause.${name}`)}</button>{/each}
      {:else}
        <button type="button" class="act" onclick={() => send({ do: what })}>{say(`inputs.${what}`)}</button>
      {/if}
      <button type="button" class="plain" data-first onclick={() => (asking = undefined)}>{say('inputs.cancel')}</button>
    </div>
  </Dialog>
{/if}

<style>
  .card {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    padding: 12px 16px 16px;
  }
  h2 {
    font-size: 1.3em;
    outline: none;
  }
  .buttons {
    align-items: center;
  }
  span.notice {
    padding: 2px 10px;
  }
  .head {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 8px;
  }
  .back {
    flex: none;
    padding: 8px 0;
  }
  .answers {
    margin-top: 16px;
  }
  .step {
    margin-bottom: 6px;
    font-size: 1.15em;
    font-weight: 700;
  }
  .press {
    background: var(--chosen);
    color: var(--ink);
  }
  .arrived {
    background: var(--fine-soft);
    color: var(--fine);
  }
</style>
