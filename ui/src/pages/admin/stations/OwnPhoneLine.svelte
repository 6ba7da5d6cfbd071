<script lang="ts">
  import { onMount } from 'svelte';
  import type { Client } from '../../../lib/api/client';
  import { Bell } from '../../../lib/session/bell.svelte';
  import type { Session } from '../../../lib/session/session.svelte';
  import { poll } from '../../../lib/time/poll';
  import BellSetup from '../../../parts/BellSetup.svelte';
  import Dialog from '../../../parts/Dialog.svelte';
  import { say } from '../../../words/words.svelte';
  import InviteDialog from '../InviteDialog.svelte';
  import type { Registry } from '../registry.svelte';

  // Tells an admin without a push address that no trouble reaches his phone. A desk invites the phone; an enrolled phone sets it up.
  const { client, session, registry }: { client: Client; session: Session; registry: Registry } = $props();

  /** How soon a desk notices that the phone is set up, in ms. */
  const refreshEvery = 60_000;

  const bell = $derived(new Bell(session));
  let setting = $state(false);

  function close(): void {
    setting = false;
    void bell.load(client);
  }

  onMount(() => poll(() => bell.load(client), refreshEvery));
</script>

{#if bell.view?.addresses.length === 0}
  <footer>{say('health.phone.none')} <button type="button" class="plain" onclick={() => (setting = true)}>{say('health.phone.set')}</button></footer>
{/if}
{#if setting && session.way === 'card'}
  <Dialog title={say('bell.title')} {close}><BellSetup {bell} alarms={false} done={close} /></Dialog>
{:else if setting && session.person}
  <InviteDialog {registry} member={session.person} login={session.login} phone {close} />
{/if}

<style>
  footer {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 0 18px;
    background: var(--chosen);
  }
  button {
    flex: none;
  }
</style>
