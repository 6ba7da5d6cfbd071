<script lang="ts">
  import { onMount } from 'svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import BellSetup from '../../parts/BellSetup.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { say } from '../../words/words.svelte';
  import { isNeverRung } from './phone';
  import RestForm from './RestForm.svelte';

  // Both parts start from the current settings: an old copy would replace an address that works, or undo a change.
  const { desk, part, close }: { desk: Desk; part: 'bell' | 'rest'; close: () => void } = $props();
  let asked = $state(false);

  onMount(async () => {
    desk.bell.trouble = '';
    await desk.bell.load(desk.client);
    if (!desk.bell.view) await desk.bell.check();
    asked = true;
  });
</script>

<Dialog title={say(part === 'bell' ? 'bell.title' : 'rest.title')} {close}>
  {#if !asked}
    <p class="quiet" role="status">{say('app.loading')}</p>
  {:else if !desk.bell.view}
    <p class="notice" role="alert">{say('bell.why.posts')}</p>
  {:else if part === 'bell'}
    <BellSetup bell={desk.bell} alarms={!isNeverRung(desk)} done={close} />
  {:else}
    <RestForm {desk} rest={desk.bell.view.rest} />
  {/if}
</Dialog>
