<script lang="ts">
  import type { RulesForm } from '../../../lib/api/api';
  import { keepFile } from '../../../lib/browser/file';
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';
  import { type RulesDraft, textOf } from './rulesdraft.svelte';

  // The YAML underneath, for what the form does not cover.
  const { draft, form }: { draft: RulesDraft; form: RulesForm } = $props();

  /** The most that a station takes, in MiB. */
  const most = 4;
  let trouble = $state('');
  let input = $state<HTMLInputElement>();

  async function open(): Promise<void> {
    const file = input?.files?.[0];
    if (!input || !file) return;
    try {
      const fits = file.size > 0 && file.size <= most * 2 ** 20;
      const text = fits ? textOf(new Uint8Array(await file.arrayBuffer())) : undefined;
      trouble = text ? '' : fits ? say('rules.file.encoding') : say('rules.file.size', { n: most });
      if (text) await draft.open(file.name, text);
    } catch (e) {
      trouble = reasonOf(e);
    }
    input.value = '';
  }
</script>

<p class="quiet">{say('rules.file.about', { n: form.in_force })}</p>
<div>
  <button type="button" onclick={() => keepFile(new Blob([form.text]), `rules-${form.version}.yaml`)}>{say('rules.file.down')}</button>
  <button type="button" disabled={draft.changed} onclick={() => input?.click()}>{say('rules.file.up')}</button>
  <input type="file" hidden bind:this={input} onchange={open} />
</div>
{#if draft.changed}<p class="quiet">{say('rules.file.first')}</p>{/if}
{#if trouble}<p role="alert" class="notice">{trouble}</p>{/if}

<style>
  div {
    display: flex;
    gap: 6px;
  }
  button {
    flex: 1;
  }
  p {
    font-size: 0.9em;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
