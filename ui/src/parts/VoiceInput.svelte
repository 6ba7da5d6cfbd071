<script lang="ts">
  import { onDestroy } from 'svelte';
  import { onBox } from '../lib/browser/box';
  import { maxVoice, Recorder, toVoice } from '../lib/sound/voice';
  import { say, type Key } from '../words/words.svelte';
  import Played from './Played.svelte';

  // Records one voice message: hold the button while speaking, or press it to start and again to stop. Without a microphone of its
  // own, as on plain HTTP, the page lets the phone's recorder make a file.
  let { voice = $bindable(), doing = $bindable('idle'), small = false, hold = false, files = false, longest = maxVoice }: {
    voice: Blob | undefined;
    doing?: 'idle' | 'asking' | 'recording' | 'reading' | undefined;
    /** A button without words while nothing is recorded, for a line of them. */
    small?: boolean;
    /** The button says to hold it, for people who have never recorded anything. */
    hold?: boolean;
    /** A file may be chosen beside the microphone. It is not cut at longest, so that the station can refuse it. */
    files?: boolean;
    /** The recording stops after so many seconds. */
    longest?: number;
  } = $props();

  /** Whoever presses for at least so many ms holds the button, and stops by letting go. */
  const holds = 500;

  let input: HTMLInputElement;
  let seconds = $state(0);
  let trouble = $state<Key>();
  let url = $state('');
  let recorder: Recorder | undefined;
  let timer: ReturnType<typeof setInterval> | undefined;
  /** When the press began that started the recording; 0: it is over, or there was none. */
  let pressed = 0;
  let byPointer = false;
  let gone = false;

  $effect(() => {
    if (!voice) {
      url = '';
      return;
    }
    const made = URL.createObjectURL(voice);
    url = made;
    return () => URL.revokeObjectURL(made);
  });

  onDestroy(() => {
    gone = true;
    stop();
  });

  async function start(): Promise<void> {
    [doing, trouble] = ['asking', undefined];
    let mine: Recorder;
    try {
      mine = await Recorder.start();
    } catch {
      [doing, trouble] = ['idle', onBox ? 'box.microphone.none' : 'voice.refused'];
      return;
    }
    if (gone) {
      mine.stop();
      return;
    }
    const began = Date.now();
    [recorder, doing, seconds] = [mine, 'recording', 0];
    timer = setInterval(() => {
      seconds = Math.floor((Date.now() - began) / 1000);
      if (seconds >= longest) stop();
    }, 200);
    const recorded = await mine.done;
    if (!gone) await read(recorded);
  }

  function stop(): void {
    clearInterval(timer);
    recorder?.stop();
    recorder = undefined;
  }

  async function read(recorded: Blob, cutAt = longest): Promise<void> {
    doing = 'reading';
    try {
      voice = await toVoice(recorded, cutAt);
      trouble = undefined;
    } catch {
      trouble = 'voice.unreadable';
    }
    doing = 'idle';
  }

  function down(e: PointerEvent): void {
    if (e.button !== 0 || !Recorder.possible) return;
    byPointer = true;
    if (doing === 'recording') stop();
    else if (doing === 'idle') {
      pressed = Date.now();
      void start();
    }
  }

  function up(): void {
    if (pressed && doing === 'recording' && Date.now() - pressed >= holds) stop();
    pressed = 0;
  }

  /** For keys and screen readers, which send no pointer events, and for files, which open on a complete tap only. */
  function click(): void {
    const done = byPointer;
    byPointer = false;
    if (!Recorder.possible) input.click();
    else if (done) return;
    else if (doing === 'recording') stop();
    else if (doing === 'idle') void start();
  }

  async function chosen(): Promise<void> {
    const file = input.files?.[0];
    input.value = '';
    if (file) await read(file, files ? maxVoice : longest);
  }
</script>

<svelte:window onpointerup={up} onpointercancel={up} />

<div class={['voice', { small, chosen: url && doing === 'idle' }]}>
  <input bind:this={input} type="file" accept="audio/*" capture hidden={Recorder.possible && trouble !== 'voice.refused'} aria-label={say('voice.file')} onchange={chosen} />
  {#if url && doing === 'idle'}
    <Played {url} />
    <div class="pair">
      <button type="button" onpointerdown={down} onclick={click}>{say('voice.again')}</button>
      <button type="button" onclick={() => (voice = undefined)}>{say('voice.drop')}</button>
    </div>
  {:else}
    {const bare = $derived(small && doing === 'idle')}
    <button type="button" class={{ on: doing === 'recording', plain: bare, bare }} aria-label={bare ? say('voice.say') : undefined} title={bare ? say('voice.say') : undefined} disabled={doing === 'reading'} onpointerdown={down} onclick={click} oncontextmenu={(e) => e.preventDefault()}>
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M12 15a3.5 3.5 0 0 0 3.5-3.5v-6a3.5 3.5 0 0 0-7 0v6A3.5 3.5 0 0 0 12 15Zm6-3.5a6 6 0 0 1-12 0M12 17.5V21" /></svg>
      {#if doing === 'recording'}
        {say('voice.stop')} <span class="figures">{say('voice.seconds', { n: seconds })}</span>
      {:else if !bare}
        {say(doing === 'reading' ? 'voice.reading' : doing === 'asking' ? 'voice.asking' : hold ? 'receipt.speak' : 'voice.say')}
      {/if}
    </button>
  {/if}
  {#if trouble}<p class="quiet" role="alert">{say(trouble)}</p>{/if}
  {#if trouble === 'voice.refused' || (files && doing === 'idle')}<button type="button" class="plain" onclick={() => input.click()}>{say('voice.file')}</button>{/if}
</div>

<style>
  .voice {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  input {
    position: absolute;
    width: 1px;
    height: 1px;
    min-height: 0;
    opacity: 0;
    pointer-events: none;
  }
  button {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 8px;
    /* A long press selects no text. */
    user-select: none;
    -webkit-user-select: none;
  }
  svg {
    width: 20px;
    flex: none;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linecap: round;
  }
  .chosen {
    grid-column: 1 / -1; /* beside the other, there is no room for its buttons */
  }
  .small {
    position: relative;
  }
  .small.chosen {
    flex-flow: row wrap;
    align-items: center;
    flex-basis: 100%;
    order: -1;
  }
  .bare {
    padding: 10px;
  }
  .bare svg {
    width: 24px;
  }
  .on {
    background: var(--act);
    color: var(--on-act);
  }
  .pair {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
  }
</style>
