<script lang="ts">
  import { onMount } from 'svelte';
  import type { CountyChange, UndoPreview } from '../../../lib/api/api';
  import { type Client, Problem } from '../../../lib/api/client';
  import { newID } from '../../../lib/browser/ids';
  import { reasonOf } from '../../../words/reason';
  import Dialog from '../../../parts/Dialog.svelte';
  import { chosen, say } from '../../../words/words.svelte';
  import Losses from '../Losses.svelte';

  // Shows what taking a change back would do, and does it.
  const { client, change, done, close }: { client: Client; change: CountyChange; done: () => void; close: () => void } = $props();

  const id = newID();
  const path = $derived(`/v1/changes/${change.index}/undo`);
  let preview = $state.raw<UndoPreview>();
  let trouble = $state('');
  let sending = $state(false);

  onMount(look);

  async function look(): Promise<void> {
    try {
      preview = await client.get<UndoPreview>(path);
    } catch (e) {
      [preview, trouble] = [undefined, reasonOf(e)];
    }
  }

  async function undo(): Promise<void> {
    sending = true;
    try {
      await client.change(path, { id, confirm: preview?.confirm });
      done();
      close();
    } catch (e) {
      if (!(e instanceof Problem && e.body.losses)) trouble = reasonOf(e);
      if (e instanceof Problem) await look(); // more would be lost than was shown, or somebody else was first
    }
    sending = false;
  }
</script>

<Dialog title={say('changes.undo.title', { subject: say(`changes.of.${change.subject}`) })} {close} wide>
  {#if preview}
    <p>{say('changes.undo.means')}</p>
    <ul>
      {#each preview.what as line, k (k)}<li>{line[chosen.language]}</li>{/each}
    </ul>
    <Losses losses={preview.losses} />
  {:else if !trouble}
    <p class="quiet">{say('app.loading')}</p>
  {/if}
  {#if trouble}<p role="alert" class="notice">{trouble}</p>{/if}
  <div>
    {#if preview}<button type="button" class="act" disabled={sending} onclick={undo}>{say('changes.undo.do')}</button>{/if}
    <button type="button" data-first onclick={close}>{say('changes.undo.not')}</button>
  </div>
</Dialog>

<style>
  ul {
    margin: 10px 0;
    font-weight: 700;
  }
  div {
    display: flex;
    gap: 10px;
    margin-top: 16px;
  }
  button {
    flex: 1;
  }
</style>
