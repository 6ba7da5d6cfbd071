<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { linkedNumber, readable } from '../../lib/incident/number';
  import type { PageDesks } from '../../lib/desk/pagedesks.svelte';
  import Bar from '../../parts/Bar.svelte';
  import { say } from '../../words/words.svelte';
  import { numbered } from './calls';

  // Opens the alarm that the link in a text message names. The link grants nothing: the station shows what this phone's
  // people may see anyway.
  const { pageDesks, open }: { pageDesks: PageDesks; open: (desk: Desk, incident: string) => void } = $props();

  /** After so many ms the page says that it cannot show the alarm. It still opens one that arrives later. */
  const patience = 5_000;

  let number = $state('');
  let late = $state(false);
  const found = $derived(number ? numbered(pageDesks.desks, number) : undefined);
  const linked = $derived(pageDesks.desks.filter((d) => d.feed.state === 'up'));

  /** The number leaves the address, so that a reload does not open it again and the same link does. */
  function take(): void {
    const asked = linkedNumber(window.location.hash);
    if (!asked) return;
    number = asked;
    window.history.replaceState(null, '', window.location.pathname + window.location.search);
  }
  onMount(take);

  $effect(() => {
    if (!found) return;
    const { desk, incident } = found;
    number = '';
    untrack(() => open(desk, incident));
  });

  // Frames carry only open incidents.
  $effect(() => {
    if (number) for (const d of linked) void d.county.loadByNumber(d.client, number).catch(() => undefined);
  });

  $effect(() => {
    late = false;
    if (!number) return;
    const timer = setTimeout(() => (late = true), patience);
    return () => clearTimeout(timer);
  });
</script>

<svelte:window onhashchange={take} />

{#if number && late}
  <Bar kind="stale" role="alert">
    <span>{say(linked.length ? 'linked.unseen' : 'linked.offline', { n: readable(number) })} {say('linked.reply')}</span>
    <button type="button" onclick={() => (number = '')}>{say('app.ok')}</button>
  </Bar>
{:else if number}
  <Bar>{say('linked.looking', { n: readable(number) })}</Bar>
{/if}
