<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { say } from '../../../words/words.svelte';

  // Shows something to print in place of the whole page. unprinted warns before it is closed without having been printed.
  const {
    title,
    note = '',
    unprinted = '',
    ready = true,
    close,
    children,
  }: { title: string; note?: string; unprinted?: string; ready?: boolean; close: () => void; children: Snippet } = $props();

  let paper: HTMLElement;
  let heading: HTMLElement;
  let printed = $state(false);
  let warned = $state(false);
  const precious = $derived(unprinted !== '' && !printed);

  onMount(() => {
    const [shown, app, before] = [paper, document.getElementById('app'), document.activeElement as HTMLElement | null];
    document.body.append(shown);
    app?.setAttribute('hidden', '');
    heading.focus();
    return () => {
      shown.remove();
      app?.removeAttribute('hidden');
      before?.focus();
    };
  });

  function leave(): void {
    if (precious && !warned) warned = true;
    else close();
  }
</script>

<svelte:window onafterprint={() => (printed = true)} onbeforeunload={(e) => precious && e.preventDefault()} />

<div>
  <main bind:this={paper}>
    <div class="bar">
      <div>
        <h1 bind:this={heading} tabindex="-1">{title}</h1>
        <p role="status" class="quiet">{note}</p>
      </div>
      <button type="button" class="act" disabled={!ready} onclick={() => window.print()}>{say('slips.print')}</button>
      <button type="button" onclick={leave}>{say(precious && warned ? 'slips.unprinted.close' : 'app.close')}</button>
      {#if precious && warned}<p role="alert" class="notice">{unprinted}</p>{/if}
    </div>
    {@render children()}
  </main>
</div>

<style>
  .bar {
    position: sticky;
    top: 0;
    z-index: 1;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 12px;
    padding: 10px 18px;
    background: var(--ground);
    box-shadow: var(--lift);
  }
  .bar > div {
    flex: 1 1 260px;
  }
  h1 {
    outline: none;
    font-size: 1.35em;
  }
  .notice {
    flex-basis: 100%;
  }
  @page {
    size: A4;
    margin: 10mm;
  }
  @media print {
    .bar {
      display: none;
    }
  }
</style>
