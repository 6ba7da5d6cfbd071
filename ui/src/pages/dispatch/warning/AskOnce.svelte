<script lang="ts">
  import Dialog from '../../../parts/Dialog.svelte';
  import Trouble from '../../../parts/Trouble.svelte';
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';

  // Asks before a step that cannot be undone, and stays until the station has taken it.
  const { title, means, yes, agree, close }: { title: string; means: string; yes: string; agree: () => Promise<void>; close: () => void } = $props();

  let busy = $state(false);
  let trouble = $state('');
  let gone = false;
  $effect(() => () => (gone = true));

  /** The second click of a double click may land on this button. */
  async function send(click: MouseEvent): Promise<void> {
    if (click.detail > 1) return;
    [busy, trouble] = [true, ''];
    try {
      await agree();
      if (!gone) close();
    } catch (e) {
      trouble = reasonOf(e);
    }
    busy = false;
  }
</script>

<Dialog {title} {close}>
  <p>{means}</p>
  <Trouble said={trouble} />
  <div>
    <button type="button" class="act" disabled={busy} onclick={send}>{yes}</button>
    <button type="button" data-first onclick={close}>{say('app.back')}</button>
  </div>
</Dialog>

<style>
  div {
    display: flex;
    gap: 10px;
    margin-top: 16px;
  }
  button {
    flex: 1;
  }
</style>
