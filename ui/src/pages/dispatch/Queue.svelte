<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import CutShort from '../../parts/CutShort.svelte';
  import { say } from '../../words/words.svelte';
  import { digitsOf } from './find';
  import { Search } from './search.svelte';
  import { mergedInto } from './merged';
  import QueueRow from './QueueRow.svelte';
  import { hold, inOrder, isUnanswered, listed, type Listed, type Rows } from './queue';
  import { isSettling, whyStuck } from './settling';

  let {
    desk,
    chosenID,
    choose,
    numbered,
    reaches,
    list = $bindable(),
    order = $bindable(),
  }: {
    desk: Desk;
    chosenID: string | undefined;
    choose: (id: string) => void;
    /** Each row shows its place in the queue and keeps it. */
    numbered: boolean;
    /** Whether anybody in its village is asked to take a matter. */
    reaches: (i: Shown) => boolean;
    list: Listed;
    /** The rows as shown, then the folded ones; shortcuts move in this order. */
    order: string[];
  } = $props();

  let held = $state(false);
  let typed = $state('');
  let unfolded = $state(false);
  let field: HTMLInputElement;
  let own: HTMLElement;

  const all = $derived([...desk.county.incidents.values()]);
  const search = new Search(() => desk, () => typed);
  const found = $derived(all.filter((i) => (typed.trim() ? search.finds(i) : listed(i, list))).sort(inOrder));
  const settling = $derived(new Set(all.filter((i) => isSettling(i, clock.now, reaches)).map((i) => i.id)));
  const wanted = $derived.by((): Rows => {
    const ids = found.map((i) => i.id);
    const folds = (id: string): boolean => list === 'open' && !typed.trim() && settling.has(id);
    return { own: ids.filter((id) => !folds(id)), folded: ids.filter(folds) };
  });

  // What a search finds is never held back.
  const holds = $derived((held || numbered) && !typed.trim());
  let before: Rows & { of?: Listed } = { own: [], folded: [] };
  const rows = $derived.by(() => {
    const now = holds && before.of === list && before.own.length + before.folded.length > 0 ? hold(before, wanted) : { ...wanted, waiting: 0 };
    before = typed.trim() ? { own: [], folded: [] } : { ...now, of: list };
    return now;
  });

  /** The selected row shows below the closed fold, and stays while the pointer is over the queue. */
  let peek = $state<string>();
  $effect(() => {
    if (chosenID && rows.folded.includes(chosenID)) peek = chosenID;
    else if (!held) peek = undefined;
  });
  const below = $derived(rows.folded.filter((id) => unfolded || id === peek));

  const merged = $derived(mergedInto(all));
  const count = (of: Listed): number => all.filter((i) => listed(i, of) && !settling.has(i.id)).length;
  const lists = $derived((['open', 'reopen', 'verify', 'follow_up'] as const).filter((l) => l === 'open' || l === list || count(l) > 0));

  $effect(() => {
    const ids = [...rows.own, ...rows.folded];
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

  /** Focuses the search field. */
  export function find(): void {
    field.focus();
    field.select();
  }

  function keydown(e: KeyboardEvent): void {
    const first = digitsOf(typed) && rows.own.length > 1 ? undefined : rows.own[0]; // a number that fits several opens none
    if (e.key === 'Escape') typed = '';
    else if (e.key !== 'Enter') return;
    else if (typed.trim() && first) choose(first);
    e.preventDefault();
    e.stopPropagation();
    field.blur();
  }

  const none = $derived(typed.trim() ? 'desk.queue.none' : rows.folded.length ? 'desk.queue.calm' : 'dispatch.queue.empty');
  const card = (id: string): Shown | undefined => desk.county.incidents.get(id);
</script>

{#snippet row(id: string)}
  {@const incident = card(id)}
  {#if incident}
    <li id="row-{id}">
      <QueueRow
        {desk}
        {incident}
        place={numbered ? order.indexOf(id) + 1 : undefined}
        merged={merged.get(id)}
        stuck={whyStuck(incident, clock.now, reaches)}
        chosen={id === chosenID}
        choose={() => choose(id)}
      />
    </li>
  {/if}
{/snippet}

<section class="queue" aria-label={say('dispatch.queue')} data-queue>
  <div class="lists" role="group" aria-label={say('desk.queue.lists')}>
    {#each lists as l (l)}
      <button type="button" class="plain" aria-pressed={list === l && !typed} onclick={() => ([list, typed] = [l, ''])}>{say(`desk.queue.${l}`, { n: count(l) })}</button>
    {/each}
    <button type="button" class="plain" aria-pressed={list === 'all' && !typed} onclick={() => ([list, typed] = ['all', ''])}>{say('desk.queue.all')}</button>
  </div>
  <div class="find">
    <input bind:this={field} bind:value={typed} type="search" aria-label={say('desk.queue.find')} placeholder="{say('desk.queue.find')}  /" autocomplete="off" onkeydown={keydown} />
    {#if rows.waiting > 0}
      <button type="button" class="act" onclick={() => (held = false)}>{say('dispatch.queue.new', { n: rows.waiting })}</button>
    {/if}
  </div>
  {#if search.incomplete}<p class="quiet searching" role="status">{say('earlier.searching')}</p>{/if}
  {#if deep}<CutShort county={desk.county} older={list === 'all' || !found.length} />{/if}
  <div class="rows" role="presentation" onpointerenter={() => (held = true)} onpointerleave={() => (held = false)}>
    <ul bind:this={own}>
      {#each rows.own as id (id)}
        {@render row(id)}
      {:else}
        {#if !search.incomplete}<li class="none quiet">{say(none)}</li>{/if}
      {/each}
    </ul>
    {#if rows.folded.length}
      <button type="button" class="plain fold" aria-expanded={unfolded} onclick={() => (unfolded = !unfolded)}>
        {say('desk.queue.village', { n: wanted.folded.length })}
        <svg viewBox="0 0 16 16" aria-hidden="true"><path d="m3 6 5 5 5-5" /></svg>
      </button>
      {#if below.length}
        <ul class="below" class:unfolded>
          {#each below as id (id)}{@render row(id)}{/each}
        </ul>
      {/if}
    {/if}
  </div>
</section>

<style>
  .queue {
    display: flex;
    flex-direction: column;
    min-height: 0;
    border-right: 1px solid var(--line);
  }
  .lists {
    display: flex;
    flex-wrap: wrap;
    padding: 6px 10px 0;
  }
  .lists button {
    padding: 6px 10px;
    color: var(--quiet);
  }
  .lists button[aria-pressed='true'] {
    color: var(--ink);
    font-weight: 700;
    box-shadow: inset 0 -3px 0 -1px var(--act);
    border-radius: 0;
  }
  .find {
    position: relative;
    padding: 6px 12px 8px;
  }
  /* The button covers the field, so that the rows do not move. */
  .find button {
    position: absolute;
    top: 6px;
    right: 12px;
    left: 12px;
  }
  .searching {
    margin: 4px 12px;
  }
  .rows {
    flex: 1;
    min-height: 0;
    display: flex;
    flex-direction: column;
  }
  /* The desk's rows scroll by themselves, so that the fold is always in view. */
  ul {
    position: relative;
    min-height: 0;
    overflow-y: auto;
    padding: 0 10px;
  }
  .below {
    flex: none;
  }
  .unfolded {
    flex: 1 0 55%;
  }
  .fold {
    flex: none;
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 8px 24px;
    border-top: 1px solid var(--line);
    border-radius: 0;
    outline-offset: -3px;
    color: var(--quiet);
    font-weight: 500;
  }
  svg {
    width: 16px;
    height: 16px;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
  }
  [aria-expanded='true'] svg {
    transform: scaleY(-1);
  }
  .none {
    padding: 24px;
    text-align: center;
  }
  @media (max-width: 1100px) {
    .queue {
      border-right: 0;
    }
    ul,
    .unfolded {
      flex: none;
      max-height: 52vh;
    }
  }
</style>
