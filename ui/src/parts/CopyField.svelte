<script lang="ts">
  import { copyField } from '../lib/browser/copy';
  import { say } from '../words/words.svelte';

  // A value to paste into another app. It wraps, so that it can also be read and typed.
  const { label, value }: { label: string; value: string } = $props();
  let copied = $state(false);
  let field: HTMLTextAreaElement;
</script>

<div>
  <label>{label}<span data-value={value}><textarea readonly rows="1" bind:this={field} {value} onfocus={() => field.select()}></textarea></span></label>
  <button type="button" aria-label={say('bell.copy.what', { what: label })} onclick={async () => (copied = await copyField(field))} onblur={() => (copied = false)}>
    {say(copied ? 'invite.copied' : 'bell.copy')}
  </button>
</div>

<style>
  div {
    display: flex;
    align-items: flex-end;
    gap: 8px;
  }
  label {
    flex: 1;
    min-width: 0;
  }
  span {
    position: relative;
    display: block;
    margin-top: 5px;
  }
  /* An unseen copy of the value gives the field its height. */
  span::after {
    content: attr(data-value);
    display: block;
    box-sizing: border-box;
    min-height: 44px;
    border: 1px solid;
    visibility: hidden;
  }
  span::after,
  textarea {
    padding: 8px 10px;
    white-space: pre-wrap;
    word-break: break-all;
  }
  textarea {
    position: absolute;
    top: 0;
    left: 0;
    height: 100%;
    overflow: hidden;
    resize: none;
  }
</style>
