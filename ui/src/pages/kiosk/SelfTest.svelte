<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';

  // The test of sound, touch and typing, for whoever sets a box up. It sends nothing.
  const { desk, visit }: { desk: Desk; visit: Visit } = $props();

  const steps = ['sound', 'touch', 'typing'] as const;
  const corners = ['top left', 'top right', 'bottom right', 'bottom left'];

  /** Whether each finished step has passed. */
  let passed = $state<boolean[]>([]);
  let played = $state(false);
  let hit = $state(0);
  let typed = $state('');
  /** Where the screen has felt the last touch: it shows a panel that is shifted or turned. */
  let felt = $state<{ x: number; y: number }>();
  const step = $derived(steps[passed.length]);

  async function play(): Promise<void> {
    await desk.sound.unlock();
    desk.sound.play('first');
    played = true;
  }

  function corner(): void {
    if (++hit === corners.length) passed.push(true);
  }
</script>

<svelte:window onpointerdown={(e) => (felt = step === 'touch' ? { x: e.clientX, y: e.clientY } : undefined)} />

<Sheet title={say(step ? `box.test.${step}` : 'box.test.result')} close={visit.home}>
  {#if step === 'sound'}
    <p>{say('box.test.sound.how')}</p>
    <button type="button" class={{ act: !played }} onclick={play}>{say(played ? 'box.test.sound.again' : 'box.test.sound.play')}</button>
    {#if played}
      <p><strong>{say('sound.heard')}</strong></p>
      <button type="button" class="act" onclick={() => passed.push(true)}>{say('sound.heard.yes')}</button>
      <button type="button" onclick={() => passed.push(false)}>{say('box.test.sound.no')}</button>
    {/if}
  {:else if step === 'touch'}
    <p>{say('box.test.touch.how')}</p>
    <button type="button" onclick={() => passed.push(false)}>{say('box.test.touch.no')}</button>
    <div class="pad">
      <button type="button" class="act target {corners[hit]}" aria-label={say('box.test.touch.target', { n: hit + 1 })} onclick={corner}>{hit + 1}</button>
    </div>
    {#if felt}<span class="felt" style:left="{felt.x}px" style:top="{felt.y}px"></span>{/if}
  {:else if step === 'typing'}
    <label>{say('box.test.typing.how')}<input autocomplete="off" bind:value={typed} /></label>
    <button type="button" class="act" disabled={!/\p{Script=Han}/u.test(typed)} onclick={() => passed.push(true)}>{say('box.test.typing.yes')}</button>
    <button type="button" onclick={() => passed.push(false)}>{say('box.test.typing.no')}</button>
  {:else}
    <ul>
      {#each steps as s, k (s)}
        <li class={{ failed: !passed[k] }}>
          <strong>{say(passed[k] ? 'box.test.passed' : 'box.test.failed', { what: say(`box.test.${s}.name`) })}</strong>
          {#if !passed[k]}<p>{say(`box.test.${s}.help`)}</p>{/if}
        </li>
      {/each}
    </ul>
    <button type="button" class="act" onclick={visit.home}>{say('kiosk.done')}</button>
  {/if}
</Sheet>

<style>
  /* The targets stay inside the sheet, away from the panic button, which works throughout the test. */
  .pad {
    position: relative;
    flex: 1;
    min-height: 160px;
    border: 2px dashed var(--line);
    border-radius: 36px;
  }
  .target {
    position: absolute;
    width: 72px;
    height: 72px;
    padding: 0;
    border: 4px solid var(--ground);
    border-radius: 50%;
  }
  .top {
    top: 0;
  }
  .right {
    right: 0;
  }
  .bottom {
    bottom: 0;
  }
  .left {
    left: 0;
  }
  .felt {
    position: fixed;
    z-index: 2300;
    width: 20px;
    height: 20px;
    margin: -10px;
    border: 4px solid currentColor;
    border-radius: 50%;
    pointer-events: none;
  }
  ul {
    display: grid;
    gap: 14px;
  }
  li:not(.failed) {
    color: var(--fine);
  }
</style>
