<script lang="ts">
  import { hourOf } from '../../lib/time/times';
  import { say } from '../../words/words.svelte';
  import type { Handsets, Owner } from './handset.svelte';

  // One simulated basic phone. Its keys type a text, or sound during a call.
  const { phones, owner }: { phones: Handsets; owner: Owner } = $props();

  const keys = [...'123456789*0#'];
  const longestDraft = 20;
  const display = $derived(phones.displays[owner]);
  const call = $derived(display?.state ?? 'idle');
  let draft = $state('');

  function press(key: string): void {
    if (call === 'talking') void phones.use(owner, 'press', key);
    else if (call === 'idle') draft = (draft + key).slice(0, longestDraft);
  }

  async function send(): Promise<void> {
    if (await phones.use(owner, 'send', draft)) draft = '';
  }
</script>

<figure aria-label={say(`basic.${owner}`)}>
  <figcaption><strong>{say(`basic.${owner}`)}</strong> <span class="mark">{say('basic.simulated')}</span></figcaption>
  <div class="body">
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class={['screen', { off: !display }]} role="log" tabindex="0" aria-label={say('basic.screen')}>
      {#if !display}
        <p class="call">{say('basic.off')}</p>
      {:else if display.state !== 'idle'}
        <p class="call">{say(`basic.${display.state}`)}<br />{display.station}</p>
        {#if display.words}<p>{say('basic.says', { words: display.words })}</p>{/if}
      {:else}
        {#if draft}<p class="call">{say('basic.draft', { text: draft })}</p>{/if}
        {#each display.inbox as { text, at }, k (display.inbox.length - k)}
          <p class="text"><time datetime={at}>{hourOf(at)}</time> {text}</p>
        {:else}
          <p>{say('basic.empty')}</p>
        {/each}
      {/if}
    </div>
    <fieldset disabled={!display}>
      {#if call === 'ringing'}
        <button type="button" class="green" onclick={() => phones.use(owner, 'pick_up')}>{say('basic.pick_up')}</button>
      {:else if draft && call === 'idle'}
        <button type="button" class="green" onclick={send}>{say('basic.send')}</button>
      {:else}
        <button type="button" class="green" disabled={call !== 'idle'} onclick={() => phones.use(owner, 'dial')}>{say('basic.dial')}</button>
      {/if}
      {#if call === 'idle'}
        <button type="button" onclick={() => (draft = '')}>{say('basic.clear')}</button>
      {:else}
        <button type="button" onclick={() => phones.use(owner, 'hang_up')}>{say('basic.hang_up')}</button>
      {/if}
      {#each keys as key (key)}<button type="button" class="key" onclick={() => press(key)}>{key}</button>{/each}
    </fieldset>
  </div>
</figure>

<style>
  figure {
    width: 280px;
    margin: 0;
  }
  figcaption {
    margin: 0 0 6px 4px;
    font-size: 0.9em;
  }
  .mark {
    padding: 1px 8px;
    border-radius: 8px;
    background: var(--honey);
    color: var(--on-honey);
  }
  /* A telephone keeps its colours in both themes. */
  .body {
    padding: 18px 14px 22px;
    border-radius: 28px;
    background: #2b323b;
    box-shadow: var(--lift);
  }
  .screen {
    overflow-y: auto;
    height: 200px;
    padding: 8px 10px;
    border-radius: 8px;
    background: #d5e3c3;
    color: #16200f;
    overflow-wrap: anywhere;
  }
  .off {
    background: #a3ad98;
  }
  p {
    margin: 0 0 6px;
  }
  .call {
    font-size: 1.2em;
    font-weight: 600;
    text-align: center;
  }
  .text + .text {
    padding-top: 6px;
    border-top: 1px solid;
  }
  time {
    font-weight: 600;
  }
  fieldset {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: 6px;
    min-width: 0;
    margin: 12px 0 0;
    padding: 0;
    border: 0;
  }
  button {
    min-height: 44px;
    padding: 0 4px;
    border: 0;
    background: #4a5560;
    color: #fff;
  }
  .green {
    grid-column: span 2;
    background: #0a6b3d;
  }
  .key {
    font-size: 1.3em;
    font-weight: 600;
  }
</style>
