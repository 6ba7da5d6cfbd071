<script lang="ts">
  import { tick } from 'svelte';
  import type { Place, Shown } from '../lib/api/api';
  import { clock } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { Draft } from '../lib/outbox/draft.svelte';
  import { hoursOf, inputAt, periodsAt, seenUntil, timeLimits, whiles, type Period } from '../lib/county/lastseen';
  import { fromInput, hourOf } from '../lib/time/times';
  import { sinceWords } from '../words/lastseen';
  import { say } from '../words/words.svelte';
  import Spots from './Spots.svelte';

  // Asks when and then where the person was last seen. Touches are enough; the touch on a place sends both. Times are by the
  // station's clock.
  const { desk, incident: i, close, framed = false, witness = false }: {
    desk: Desk;
    incident: Shown;
    close: () => void;
    /** The page around it has the button that leaves it. */
    framed?: boolean;
    /** It was seen just now, unless the witness says otherwise: the place is asked first. */
    witness?: boolean;
  } = $props();

  // The form belongs to one incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`lastseen.${i.id}`, { at: 0, exact: '', words: '' });
  const v = draft.value;
  /** The choice of a time that needs a second step. */
  let within = $state<Period | 'exact'>();
  let heading: HTMLElement;
  // svelte-ignore state_referenced_locally
  let just = $state(witness && !v.at);

  const days = $derived(periodsAt(clock.now));
  const limits = $derived(timeLimits(clock.now));
  const title = $derived.by(() => {
    if (just) return say('receipt.seen');
    if (v.at) return say('lastseen.where', { time: sinceWords(v.at, clock.now) });
    return within && within !== 'exact' ? say('lastseen.hour', { day: say(`lastseen.${within}`) }) : say('lastseen.when');
  });

  /** The pressed button disappears with its step. */
  function go(at: number, next?: typeof within): void {
    [v.at, within, just] = [Math.min(at, seenUntil(i, clock.now)), next, false];
    void tick().then(() => heading.focus({ preventScroll: true }));
  }

  function send(place?: Place): void {
    draft.sent(desk.do(i.id, { kind: 'last_seen', at: new Date(v.at || seenUntil(i, clock.now)).toISOString(), ...(place ? { place: $state.snapshot(place) } : {}) }));
    close();
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (!v.at && !just) go(fromInput(v.exact).getTime());
    else if (v.words.trim()) send({ words: v.words.trim() });
  }
</script>

<form onsubmit={submit} aria-label={say('kind.last_seen')}>
  <div class="head">
    <h3 tabindex="-1" bind:this={heading}>{title}</h3>
    {#if v.at || within || !framed}<button type="button" class="plain" onclick={() => (v.at || within ? go(0) : close())}>{say('app.back')}</button>{/if}
  </div>
  {#if v.at || just}
    <div class="choices">
      <Spots county={desk.county} around={i.place} choose={send} />
      <button type="button" onclick={() => (just ? go(0) : send())}>{say(just ? 'receipt.seen.earlier' : 'lastseen.where.unknown')}</button>
    </div>
    <div class="typed">
      <label>{say('lastseen.where.words')} <small class="quiet">{say('lastseen.where.hint')}</small><input bind:value={v.words} maxlength="100" autocomplete="off" /></label>
      <button type="submit" class="act" disabled={!v.words.trim()}>{say('kiosk.add.send')}</button>
    </div>
  {:else if within === 'exact'}
    <div class="typed">
      <label>{say('lastseen.exact')}<input type="datetime-local" bind:value={v.exact} required min={limits.min} max={limits.max} /></label>
      <button type="submit" class="act">{say('lastseen.next')}</button>
    </div>
  {:else if within}
    <div class="choices">
      {#each hoursOf(within, clock.now) as at (at)}<button type="button" class="figures" onclick={() => go(at)}>{hourOf(at)}</button>{/each}
    </div>
  {:else}
    <div class="choices">
      {#each ['now', 'half', 'hours'] as const as ago (ago)}<button type="button" onclick={() => go(clock.now - whiles[ago] * 60_000)}>{say(`lastseen.ago.${ago}`)}</button>{/each}
      {#each days as day (day)}<button type="button" onclick={() => go(0, day)}>{say(`lastseen.${day}`)}</button>{/each}
      <button type="button" onclick={() => ((v.exact ||= inputAt(clock.now)), go(0, 'exact'))}>{say('lastseen.exact')}</button>
    </div>
  {/if}
</form>

<style>
  form {
    gap: 10px;
  }
  .head,
  .typed {
    display: flex;
    align-items: center;
    gap: 12px;
  }
  h3,
  label {
    flex: 1;
    min-width: 0;
  }
  h3 {
    font-size: 1.15em;
    outline: none;
  }
  .choices {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 10px;
  }
  .choices :global(button) {
    min-height: 68px;
    padding: 4px 8px;
    line-height: 1.2;
    overflow-wrap: anywhere;
  }
  .typed {
    align-items: flex-end;
  }
  .typed input,
  .typed button {
    min-height: 60px;
  }
  @media (max-width: 600px) {
    .choices {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
</style>
