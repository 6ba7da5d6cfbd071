<script lang="ts">
  import { onBox } from '../lib/browser/box';
  import { shrink } from '../lib/browser/shrink';
  import { say } from '../words/words.svelte';
  import Camera from './Camera.svelte';

  // Takes or chooses one photo. On a phone the camera opens, on plain HTTP as well.
  let { photo = $bindable(), small = false }: {
    photo: Blob | undefined;
    /** A button without words, for a line of them. */
    small?: boolean;
  } = $props();

  let input: HTMLInputElement;
  let url = $state('');
  let aiming = $state(false);

  $effect(() => {
    if (!photo) {
      url = '';
      return;
    }
    const made = URL.createObjectURL(photo);
    url = made;
    return () => URL.revokeObjectURL(made);
  });

  function open(): void {
    if (onBox) aiming = true;
    else input.click();
  }

  function taken(made?: Blob): void {
    aiming = false;
    if (made) photo = made;
  }

  async function chosen(): Promise<void> {
    const file = input.files?.[0];
    if (file) photo = await shrink(file);
    input.value = '';
  }
</script>

<div class={['photo', { small, chosen: url || aiming }]}>
  <input bind:this={input} type="file" accept="image/*" capture="environment" hidden={onBox} aria-label={say('photo.take')} onchange={chosen} />
  {#if aiming}
    <Camera done={taken} />
  {:else if url}
    <img src={url} alt={say('photo.chosen')} />
    <div class="pair">
      <button type="button" onclick={open}>{say('photo.again')}</button>
      <button type="button" onclick={() => (photo = undefined)}>{say('photo.drop')}</button>
    </div>
  {:else if small}
    <button type="button" class="plain icon" aria-label={say('photo.take')} title={say('photo.take')} onclick={open}>
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 8h4l1.5-2.5h5L16 8h4v11H4z" /><circle cx="12" cy="13" r="3.2" /></svg>
    </button>
  {:else}
    <button type="button" onclick={open}>{say(onBox ? 'box.camera.open' : 'photo.take')}</button>
  {/if}
</div>

<style>
  .photo {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  input {
    position: absolute;
    width: 1px;
    height: 1px;
    opacity: 0;
    pointer-events: none;
  }
  img {
    max-height: 180px;
    max-width: 100%;
    object-fit: contain;
    align-self: flex-start;
    border-radius: 8px;
  }
  .chosen {
    grid-column: 1 / -1; /* beside the other, there is no room for its buttons */
  }
  .small {
    position: relative;
  }
  .small.chosen {
    flex-direction: row;
    align-items: center;
    flex-basis: 100%;
    order: -1;
  }
  .small img {
    width: 64px;
    height: 48px;
    object-fit: cover;
  }
  .icon {
    padding: 10px;
  }
  svg {
    display: block;
    width: 24px;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linejoin: round;
  }
  .pair {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
  }
</style>
