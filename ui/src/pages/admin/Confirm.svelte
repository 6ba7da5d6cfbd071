<script lang="ts">
  import type { Snippet } from 'svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { say } from '../../words/words.svelte';

  // Asks before a step that is hard to take back. The focus starts on the button that declines.
  interface Props {
    title: string;
    yes?: string;
    no?: string;
    agree: () => void;
    close: () => void;
    children: Snippet;
  }
  const { title, yes = say('end.do'), no = say('end.not'), agree, close, children }: Props = $props();
</script>

<Dialog {title} {close}>
  {@render children()}
  <div>
    <button type="button" class="act" onclick={() => agree()}>{yes}</button>
    <button type="button" data-first onclick={close}>{no}</button>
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
