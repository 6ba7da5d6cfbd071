<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import { lastOf } from '../lib/browser/last';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { sentTo } from '../lib/duty/ownactions';
  import { sorted, understood } from '../lib/talk/channel.svelte';
  import { say } from '../words/words.svelte';

  // Confirms the latest order, and tells those who see the whole team who has. Mount it anew for each order.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const me = $derived(desk.session.person?.id);
  const { announced, confirmed } = $derived(sorted(i.team?.channel));
  const author = $derived(lastOf(announced)?.by);
  const confirms = $derived(author !== me && i.team?.leader?.person !== me && i.may?.includes('reported_back'));
  /** The author and a leader confirm nothing. Somebody who has confirmed may have left since. */
  const total = $derived(Math.max(confirmed.length, i.responders?.filter((r) => r.person !== author && !r.leads).length ?? 0));

  /** The item that confirmed it from this page; empty while it is being written. */
  let item = $state<string>();
  const refused = $derived(sentTo(desk, i.id, ['reported_back']).some((x) => x.id === item && x.state === 'refused'));
  const hasConfirmed = $derived(confirmed.some((m) => m.by === me) || (item !== undefined && !refused));
  let named = $state(false);

  async function confirm(): Promise<void> {
    item = '';
    item = (await desk.do(i.id, { kind: 'reported_back', words: understood })).id;
  }
</script>

{#if i.team?.whole && total}
  {const count = $derived(say('channel.confirmed', { n: confirmed.length, total }))}
  {#if confirmed.length}<button type="button" class="plain" aria-expanded={named} onclick={() => (named = !named)}>{count}</button>
  {:else}<span class="quiet">{count}</span>{/if}
{/if}
{#if confirms && hasConfirmed}<span class="fine" role="status">✓ {say('channel.confirmed.own')}</span>
{:else if confirms}<button type="button" onclick={() => void confirm()}>{say('channel.understood')}</button>{/if}
{#if named}<p class="fine">{confirmed.map((m) => m.name ?? say('name.person')).join(say('village.and'))}</p>{/if}

<style>
  .fine {
    color: var(--fine);
  }
  p {
    flex-basis: 100%;
  }
</style>
