<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { StationInfo } from '../../lib/api/api';
  import { say, type Key } from '../../words/words.svelte';
  import { steps, Story, type Screen } from './story.svelte';

  // The main scenario, played on three live screens of the demo.
  const { stations }: { stations: StationInfo[] } = $props();

  /** The size at which each screen is rendered before it is scaled down, in pixels. */
  const screens: { id: Screen; name: Key; whose: Key; width: number; height: number }[] = [
    { id: 'kiosk', name: 'page.kiosk', whose: 'story.kiosk', width: 800, height: 1280 },
    { id: 'phone', name: 'page.patrol', whose: 'story.phone', width: 400, height: 820 },
    { id: 'desk', name: 'page.dispatch', whose: 'story.desk', width: 1440, height: 900 },
  ];

  const story = new Story(() => stations);
  const step = $derived(steps[story.step]);
  let wide = $state(false);
  let picked = $state<Screen>('kiosk');
  /** Counts the runs; each run reloads the screens. */
  let plays = $state(0);
  const seen = $derived(step && story.playing ? step.see : picked);

  $effect(() => {
    const room = window.matchMedia('(min-width: 1240px)');
    const update = (): void => void (wide = room.matches);
    update();
    room.addEventListener('change', update);
    return () => room.removeEventListener('change', update);
  });

  function play(): void {
    plays++;
    void story.play();
  }

  onDestroy(() => void story.stop());
</script>

{#if story.possible}
  <section class="stage" aria-labelledby="stage">
    <div class="talk">
      <h2 id="stage">{say('story.title')}</h2>
      <p class="says" aria-live="polite">{say(step ? step.says : 'story.lead')}</p>
      {#if story.trouble}<p role="alert">{story.trouble}</p>{/if}
      <div class="go">
        {#if story.playing}
          <progress max={steps.length} value={story.step + 1} aria-label={say('story.title')}></progress>
          <button type="button" onclick={() => story.skip()}>{say('story.next')}</button>
          <button type="button" onclick={() => void story.stop()}>{say('story.stop')}</button>
        {:else}
          <button type="button" class="act" onclick={play}>▶ {say(step ? 'story.again' : 'story.play')}</button>
        {/if}
      </div>
    </div>
    {#if !wide}
      <div class="tabs" role="group" aria-label={say('story.title')}>
        {#each screens as s (s.id)}
          <button type="button" aria-pressed={seen === s.id} onclick={() => (picked = s.id)}>{say(s.name)}</button>
        {/each}
      </div>
    {/if}
    {#each screens as s (s.id)}
      {#if wide || story.playing || seen === s.id}
        <figure class={[s.id, { seen: story.playing && seen === s.id, away: !wide && seen !== s.id }]} style="--w:{s.width};--h:{s.height}">
          <figcaption><strong>{say(s.name)}</strong> <span class="quiet">{say(s.whose)}</span></figcaption>
          <div class="frame">
            <!-- Only the phone plays sound. It may, because the page was tapped before the frame loads. -->
            {#key plays}<iframe src={story.address(s.id)} title={`${say(s.name)} ${say(s.whose)}`} allow={s.id === 'phone' ? 'autoplay' : ''}></iframe>{/key}
          </div>
        </figure>
      {/if}
    {/each}
  </section>
{/if}

<style>
  .stage {
    display: grid;
    grid-template-columns: auto auto 1fr;
    grid-template-rows: 1fr auto;
    gap: 10px 20px;
    margin: 16px 0 34px;
  }
  .talk {
    grid-column: 3;
  }
  .kiosk,
  .phone {
    grid-row: 1 / 3;
  }
  .kiosk {
    grid-column: 1;
  }
  .phone {
    grid-column: 2;
  }
  .desk {
    grid-column: 3;
  }
  h2 {
    font-size: 1em;
  }
  .says {
    min-height: 2.8em;
    font-size: 1.2em;
    font-weight: 600;
  }
  .go {
    display: flex;
    gap: 14px;
    align-items: center;
    min-height: 56px;
  }
  .go .act {
    min-height: 52px;
    padding: 0 26px;
    font-size: 1.1em;
  }
  progress {
    flex: 1;
    min-width: 0;
    height: 10px;
    accent-color: var(--honey);
  }
  .tabs {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: 8px;
  }
  .tabs [aria-pressed='true'] {
    background: var(--act);
    color: var(--on-act);
  }
  /* Each screen is rendered at its real size and scaled by --k. */
  figure {
    margin: 0;
    --k: 0.4;
  }
  .phone {
    --k: 0.624;
  }
  .desk {
    --k: 0.43;
  }
  figcaption {
    margin: 0 0 6px 4px;
    font-size: 0.9em;
  }
  .frame {
    overflow: hidden;
    width: calc(var(--w) * var(--k) * 1px);
    height: calc(var(--h) * var(--k) * 1px);
    border-radius: 16px;
    background: var(--panel);
    box-shadow: var(--lift);
  }
  .seen .frame {
    box-shadow:
      0 0 0 4px var(--honey),
      var(--lift);
  }
  iframe {
    width: calc(var(--w) * 1px);
    height: calc(var(--h) * 1px);
    border: 0;
    transform: scale(var(--k));
    transform-origin: 0 0;
  }
  @media (max-width: 1239px) {
    .stage {
      display: flex;
      flex-direction: column;
    }
    .away {
      display: none;
    }
    figure {
      align-self: center;
      --k: 0.44;
    }
    .phone {
      --k: 0.86;
    }
    .desk {
      --k: 0.245;
    }
  }
</style>
