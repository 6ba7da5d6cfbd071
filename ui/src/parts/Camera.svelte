<script lang="ts">
  import { onMount } from 'svelte';
  import { say } from '../words/words.svelte';

  // Shows what the machine's camera sees and takes one photo, where no file can be chosen. The camera is on only meanwhile.
  const { done }: { done: (photo?: Blob) => void } = $props();

  let video = $state<HTMLVideoElement>();
  let ready = $state(false);
  let failed = $state(false);

  onMount(() => {
    const opened = navigator.mediaDevices.getUserMedia({ video: { width: { ideal: 1280 } } });
    opened.then((stream) => video && (video.srcObject = stream)).catch(() => (failed = true));
    return () => void opened.then((stream) => stream.getTracks().forEach((t) => t.stop())).catch(() => undefined);
  });

  function take(): void {
    if (!video) return;
    const canvas = document.createElement('canvas');
    [canvas.width, canvas.height] = [video.videoWidth, video.videoHeight];
    canvas.getContext('2d')?.drawImage(video, 0, 0);
    canvas.toBlob((photo) => done(photo ?? undefined), 'image/jpeg', 0.85);
  }
</script>

{#if failed}
  <p class="quiet" role="alert">{say('box.camera.none')}</p>
{:else}
  <video bind:this={video} autoplay muted onloadeddata={() => (ready = true)} aria-label={say('box.camera.view')}></video>
  <button type="button" class="act" disabled={!ready} onclick={take}>{say('box.camera.take')}</button>
{/if}
<button type="button" onclick={() => done()}>{say('box.camera.leave')}</button>

<style>
  video {
    max-height: 240px;
    max-width: 100%;
    align-self: center;
    border-radius: 8px;
  }
</style>
