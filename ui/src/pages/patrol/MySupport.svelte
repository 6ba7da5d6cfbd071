<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Responders from '../../parts/Responders.svelte';
  import { lastOf } from '../../lib/browser/last';
  import { say } from '../../words/words.svelte';

  // Who responds to this person's call for support, and when they arrive.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const me = $derived(desk.session.person?.id);
  const called = $derived(lastOf(i.mine?.support ?? i.support?.filter((s) => s.by === me)));
  const sent = $derived(desk.outbox.items.some((x) => x.path.includes(i.id) && 'kind' in x.body && x.body.kind === 'support_requested' && x.state !== 'refused'));
</script>

{#if called || sent}
  <section class="card" role="status" aria-label={say('phone.support.comes')}>
    <strong>{say(called?.missed && !sent ? (called.fine ? 'checkin.called.fine' : 'checkin.called') : 'patrol.support.sent')}</strong>
    {#if called?.responders?.length}
      <p>{say('phone.support.comes')}</p>
      <Responders people={called.responders} />
    {:else if !called?.fine || sent}
      <p class="quiet">{say('phone.support.waits')}</p>
    {/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: 6px;
    padding: 14px;
  }
</style>
