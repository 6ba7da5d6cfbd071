<script lang="ts">
  import type { Held } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { reasonOf } from '../../words/reason';
  import HeldPage from '../../parts/Held.svelte';
  import { say } from '../../words/words.svelte';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';

  // What is held about whoever stands here. An invitation's digits prove who that is, as for enrolling a phone.
  const { desk, visit }: { desk: Desk; visit: Visit } = $props();
  let code = $state('');
  let held = $state.raw<Held>();
  let trouble = $state('');

  async function submit(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    trouble = '';
    try {
      held = await desk.client.change<Held>('/v1/held', { code: code.replace(/\s/g, '') });
      code = '';
    } catch (e) {
      trouble = reasonOf(e);
    }
  }
</script>

<Sheet title={say('held.title')} close={visit.home}>
  {#if held}
    <HeldPage {held} categories={desk.county.categories} stations={desk.county.stations} />
    <button type="button" class="act" onclick={visit.home}>{say('kiosk.done')}</button>
  {:else}
    <form onsubmit={submit}>
      <label>{say('held.code')}<input inputmode="numeric" autocomplete="off" bind:value={code} required minlength="8" maxlength="64" /></label>
      {#if trouble}<p role="alert">{trouble}</p>{/if}
      <button type="submit" class="act">{say('held.show')}</button>
      <p class="quiet">{say('held.code.whence')}</p>
    </form>
  {/if}
</Sheet>

<style>
  input {
    min-height: 68px;
    font-size: 1.3em;
  }
  /* Only the sheet goes on paper, as long as it is. */
  @media print {
    .act,
    :global(.kiosk > :not(main)),
    :global(.kiosk main > :not(.front)),
    :global(.kiosk .sheet .head button) {
      display: none !important;
    }
    :global(.kiosk) {
      position: static !important;
      display: block !important;
    }
    :global(.kiosk .sheet .body) {
      overflow: visible !important;
    }
  }
</style>
