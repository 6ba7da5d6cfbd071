<script lang="ts">
  import type { Held } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { reasonOf } from '../words/reason';
  import { say } from '../words/words.svelte';
  import Dialog from './Dialog.svelte';
  import HeldPage from './Held.svelte';

  // What is held about the person who is signed in.
  const { desk, close }: { desk: Desk; close: () => void } = $props();
  // svelte-ignore state_referenced_locally
  const asked = desk.client.search<Held>('/v1/held');
</script>

<Dialog title={say('held.title')} {close} wide>
  {#await asked}
    <p role="status">{say('held.wait')}</p>
  {:then held}
    <HeldPage {held} categories={desk.county.categories} stations={desk.county.stations} />
  {:catch e}
    <p role="alert">{reasonOf(e)}</p>
  {/await}
</Dialog>

<style>
  @media print {
    :global(.dispatch),
    :global(.patrol) {
      display: none !important;
    }
  }
</style>
