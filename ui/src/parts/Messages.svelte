<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { draftOf } from '../lib/outbox/draft.svelte';
  import { audiencesOf, type Audience } from '../lib/talk/audiences';
  import { attentionOf } from '../lib/talk/channel.svelte';
  import { say } from '../words/words.svelte';
  import MessageBox from './MessageBox.svelte';
  import MessageList from './MessageList.svelte';
  import ReporterLine from './ReporterLine.svelte';

  // One list and one box for all that is said about an incident. It fills the height that it is given. Mount it anew for each incident.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const attention = $derived(attentionOf(desk));
  const audiences = $derived(audiencesOf(desk, i));
  const open = $derived(audiences.filter((a) => a.open));
  const inChannel = $derived(open.find((a) => a.kind === 'announced' || a.kind === 'reported_back'));

  /** The box opens on an unfinished draft, for a leader on his team, and otherwise on the fewest readers. */
  function first(): Audience | undefined {
    const leads = i.team?.leader?.person === desk.session.person?.id;
    return open.find((a) => draftOf(a.id)) ?? (leads ? inChannel : undefined) ?? open[0];
  }

  let chosen = $state('');
  const to = $derived(open.find((a) => a.id === chosen) ?? untrack(first));
  let list = $state<{ showNewest: () => void }>();
  let foot = $state<HTMLElement>();

  // The audience does not change by itself while it is open.
  $effect(() => {
    if (to) chosen = to.id;
  });

  $effect(() => {
    if (attention.wanted !== i.id) return;
    attention.wanted = '';
    list?.showNewest();
  });

  $effect(() => {
    if (attention.speaks !== i.id) return;
    attention.speaks = '';
    if (inChannel) void write(inChannel.id);
  });

  async function write(audience: string): Promise<void> {
    chosen = audience;
    await tick();
    foot?.querySelector('input')?.focus();
  }
</script>

<section class={{ phone: desk.page === 'patrol' }} aria-label={say('messages.title')}>
  <MessageList bind:this={list} {desk} incident={i}>
    {#each i.conversations ?? [] as c (c.report)}<ReporterLine {desk} incident={i} conversation={c} write={() => void write(`talk.words.${c.report}`)} />{/each}
  </MessageList>
  <div class="foot" bind:this={foot}>
    {#each audiences.filter((a) => !a.open) as closed (closed.id)}<MessageBox {desk} incident={i.id} to={closed} />{/each}
    {#if open.length > 1}
      <select bind:value={chosen} aria-label={say('messages.to')}>
        {#each open as a (a.id)}<option value={a.id}>{a.name}</option>{/each}
      </select>
    {/if}
    <!-- Unlike a key block, this never hands a box the audience of its successor. -->
    {#each to ? [to] : [] as a (a.id)}<MessageBox {desk} incident={i.id} to={a} sent={() => list?.showNewest()} />{/each}
  </div>
</section>

<style>
  section {
    display: flex;
    flex: 1;
    flex-direction: column;
    font-size: 14px;
  }
  .phone {
    font-size: 17px;
  }
  .foot {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    gap: 4px 6px;
    padding: 6px 0;
  }
  select {
    width: auto;
    max-width: 100%;
    padding: 0 2px 0 6px;
    border: 0;
    background: var(--chosen);
    color: var(--act);
    font-weight: 700;
  }
</style>
