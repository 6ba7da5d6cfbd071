<script lang="ts">
  import Dialog from './Dialog.svelte';

  // One button that opens a choice, for a form without room for the options. It shows what is chosen.
  const { label, options, chosen, pick }: { label: string; options: { id: string; name: string }[]; chosen: string | undefined; pick: (id: string) => void } = $props();

  let open = $state(false);
  const name = $derived(options.find((o) => o.id === chosen)?.name);

  function take(id: string): void {
    open = false;
    pick(id);
  }
</script>

<button type="button" class={['pick', { set: name }]} aria-haspopup="dialog" aria-label={name ? `${label} ${name}` : label} onclick={() => (open = true)}>{name ?? label} ›</button>
{#if open}
  <Dialog title={label} close={() => (open = false)} wide>
    <div>
      {#each options as o (o.id)}<button type="button" class={{ set: o.id === chosen }} aria-pressed={o.id === chosen} onclick={() => take(o.id)}>{o.name}</button>{/each}
    </div>
  </Dialog>
{/if}

<style>
  .pick {
    flex: none;
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(7em, 1fr));
    gap: 10px;
    overflow-wrap: anywhere;
  }
  .set {
    box-shadow: inset 0 0 0 3px var(--act);
  }
</style>
