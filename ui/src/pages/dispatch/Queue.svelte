<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { dispatchRoles, has } from '../../lib/session/session.svelte';
  import CutShort from '../../parts/CutShort.svelte';
  import { say } from '../../words/words.svelte';
  import ChecksDialog from './ChecksDialog.svelte';
  import { digitsOf } from './find';
  import { Search } from './search.svelte';
  import { mergedInto } from './merged';
  import QueueFold from './QueueFold.svelte';
  import QueueHead from './QueueHead.svelte';
  import QueueRow from './QueueRow.svelte';
  import { hold, inOrder, isUnanswered, justEnded, listed, spareRows, type Listed, type Rows } from './queue';
  import { isInHand } from './rownotes';
  import { isSettling, whyStuck } from './settling';

  let {
    desk,
    chosenID,
    choose,
    numbered,
    reaches,
    order = $bindable(),
  }: {
    desk: Desk;
    chosenID: string | undefined;
    choose: (id: string) => void;
    /** Each row shows its place in the queue and keeps it. */
    numbered: boolean;
    /** Whether anybody in its village is asked to take a matter. */
    reaches: (i: Shown) => boolean;
    /** The rows as shown, then the folded ones; shortcuts move in this order. */
    order: string[];
  } = $props();

  /** The height of a row, and of both folds, in pixels. */
  const [rowHeight, foldsHeight] = [63, 96];
  /** On a narrow screen the rows decide the queue's height, so it is not measured. */
  const leastRoom = 6;

  // Follow-up callers who do not dispatch start with the list of incidents to call about.
  // svelte-ignore state_referenced_locally
  let list = $state<Listed>(has(desk.session.person, ['follow_up_caller']) && !has(desk.session.person, dispatchRoles) ? 'follow_up' : 'open');
  let held = $state(false);
  let checking = $state(false);
  let typed = $state('');
  let height = $state(0);
  let head: ReturnType<typeof QueueHead>;
  let own: HTMLElement;

  const all = $derived([...desk.county.incidents.values()]);
  const search = new Search(() => desk, () => typed);
  const merged = $derived(mergedInto(all));
  const folds = $derived(list === 'open' && !typed.trim());
  const found = $derived(all.filter((i) => (typed.trim() ? search.finds(i) : listed(i, list))).sort(inOrder));
  const settling = $derived(new Set(all.filter((i) => isSettling(i, clock.now, reaches)).map((i) => i.id)));
  const wanted = $derived.by((): Rows => {
    const ids = found.map((i) => i.id);
    return folds ? { own: ids.filter((id) => !settling.has(id)), folded: ids.filter((id) => settling.has(id)) } : { own: ids, folded: [] };
  });

  const ended = $derived(folds ? justEnded(all, clock.now).filter((id) => !order.includes(id)) : []);

  function inHand(id: string): boolean {
    const i = desk.county.incidents.get(id);
    return !i || isInHand(desk, i, { merged: merged.get(id), stuck: whyStuck(i, clock.now, reaches) });
  }

  // What a search finds is never held back.
  const holds = $derived((held || numbered) && !typed.trim());
  const room = $derived(Math.max(leastRoom, Math.floor((height - foldsHeight) / rowHeight)));
  let before: (Rows & { spare: string[]; of: Listed }) | undefined;
  const rows = $derived.by(() => {
    const kept = holds && before?.of === list && before.own.length + before.folded.length > 0 ? before : undefined;
    const now = kept ? hold(kept, wanted) : { ...wanted, waiting: 0 };
    const spare = kept?.spare ?? (folds ? spareRows(now.own, room, inHand) : []);
    before = typed.trim() ? undefined : { ...now, spare, of: list };
    const stirred = kept ? spare.filter((id) => !inHand(id)).length : 0;
    return { own: now.own.filter((id) => !spare.includes(id)), spare, folded: now.folded, waiting: now.waiting + stirred };
  });

  $effect(() => {
    const ids = [...rows.own, ...rows.spare, ...rows.folded];
    if (ids.join() !== order.join()) order = ids;
  });

  // Frames carry no closed incidents.
  const deep = $derived(list === 'all' || typed.trim() !== '');
  $effect(() => {
    void desk.feed.state; // a search that began without a link goes on with it
    if (deep) void desk.county.loadIncidents(desk.client).catch(() => undefined);
  });
  // A receipt's number may belong to an incident that this page has never loaded.
  const whole = $derived(digitsOf(typed).length === 8 && found.length === 0 ? digitsOf(typed) : '');
  $effect(() => {
    void desk.feed.state;
    if (whole) void desk.county.loadByNumber(desk.client, whole).catch(() => undefined);
  });

  // A new alarm is scrolled into view, also one that a correction has made of an old row. Under the pointer it waits.
  // A drill does not scroll a real alarm away.
  let known = new Set<string>();
  $effect(() => {
    if (holds) return;
    const alarms = new Set(found.filter(isUnanswered).map((i) => i.id));
    const real = found.some((i) => alarms.has(i.id) && !i.drill);
    const alarm = all.filter((i) => alarms.has(i.id) && !known.has(i.id) && !(real && i.drill)).pop()?.id; // the latest of those that are drawn together
    known = alarms;
    const at = alarm && document.getElementById(`row-${alarm}`);
    if (at) own.scrollTop = Math.max(0, at.offsetTop + at.offsetHeight - own.clientHeight);
  });

  $effect(() => {
    document.getElementById(`row-${chosenID}`)?.scrollIntoView({ block: 'nearest' });
  });

  /** Opens the search field. */
  export const find = (): Promise<void> => head.find();

  function openFirst(): void {
    const first = digitsOf(typed) && rows.own.length > 1 ? undefined : rows.own[0]; // a number that fits several opens none
    if (first) choose(first);
  }

  function endChecks(): void {
    checking = false;
    void desk.county.loadWaiting(desk.client).catch(() => undefined); // more may wait than one answer holds
  }

  const none = $derived(typed.trim() ? 'desk.queue.none' : rows.folded.length || list !== 'open' ? 'desk.queue.calm' : 'dispatch.queue.empty');
</script>

{#snippet row(id: string)}
  {const incident = $derived(desk.county.incidents.get(id))}
  {#if incident}
    <li id="row-{id}">
      <QueueRow
        {desk}
        {incident}
        place={numbered && order.includes(id) ? order.indexOf(id) + 1 : undefined}
        merged={merged.get(id)}
        stuck={whyStuck(incident, clock.now, reaches)}
        found={deep}
        chosen={id === chosenID}
        choose={() => choose(id)}
      />
    </li>
  {/if}
{/snippet}

<section class="queue" aria-label={say('dispatch.queue')} data-queue>
  <QueueHead bind:this={head} bind:list bind:typed count={(of) => all.filter((i) => listed(i, of)).length} waiting={rows.waiting} release={() => (held = false)} {openFirst} />
  {#if list === 'verify' && !typed && found.length > 1}<button type="button" class="together" onclick={() => (checking = true)}>{say('checks.title')}</button>{/if}
  {#if search.incomplete}<p class="quiet searching" role="status">{say('earlier.searching')}</p>{/if}
  {#if deep}<CutShort county={desk.county} older={list === 'all' || !found.length} />{/if}
  <div class="rows" role="presentation" onpointerenter={() => (held = true)} onpointerleave={() => (held = false)}>
    <div class="gauge" bind:clientHeight={height}></div>
    <ul bind:this={own}>
      {#each rows.own as id (id)}
        {@render row(id)}
      {:else}
        {#if !search.incomplete}<li class="none quiet">{say(none)}</li>{/if}
      {/each}
    </ul>
    <QueueFold label={say('queue.in_hand', { n: rows.spare.length })} ids={rows.spare} {chosenID} {held} {rowHeight} {row} />
    <QueueFold label={say('queue.village', { n: wanted.folded.length })} ids={rows.folded} {chosenID} {held} {rowHeight} {row} />
    <QueueFold label={say('queue.ended', { n: ended.length })} ids={ended} chosenID={undefined} {held} {rowHeight} {row} />
  </div>
</section>
{#if checking}<ChecksDialog {desk} waiting={found} {choose} close={endChecks} />{/if}

<style>
  .queue,
  .rows {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .queue {
    border-right: 1px solid var(--line);
  }
  .searching,
  .together {
    margin: 4px 20px;
  }
  .rows {
    position: relative;
    flex: 1;
  }
  .gauge {
    position: absolute;
    height: 100%;
  }
  /* The desk's rows scroll by themselves, so that the folds are always in view. */
  ul {
    position: relative;
    flex: auto;
    min-height: 0;
    overflow-y: auto;
    padding: 0 8px;
  }
  .none {
    padding: 24px;
    text-align: center;
  }
  @media (max-width: 1100px) {
    .queue {
      border-right: 0;
    }
    .rows {
      flex: none;
      max-height: 64vh;
    }
    .gauge {
      height: 0;
    }
  }
</style>
