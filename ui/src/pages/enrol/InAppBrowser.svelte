<script lang="ts">
  import { copyField } from '../../lib/browser/copy';
  import { say } from '../../words/words.svelte';
  import { isApple } from '../../lib/browser/agent';

  // In-app browsers keep no data for long, so the page has to be opened in the phone's own browser. This page sends no
  // request, so the invitation stays unused.
  let copied = $state(false);
  let field: HTMLInputElement;

  async function copy(): Promise<void> {
    copied = await copyField(field);
  }
</script>

<h1>{say('inside.title')}</h1>
<section class="card">
  <svg viewBox="0 0 320 150" role="img" aria-label={say('inside.picture')}>
    <rect x="6" y="6" width="308" height="138" rx="16" class="page" />
    <path d="M6 46h308" class="line" />
    <g class="dots"><circle cx="266" cy="26" r="4" /><circle cx="280" cy="26" r="4" /><circle cx="294" cy="26" r="4" /></g>
    <circle cx="280" cy="26" r="23" class="ring" />
    <path d="M196 112C236 112 272 96 278 58m-11 9 11-12 8 14" class="arrow" />
    <text x="30" y="118">{say('inside.tap')}</text>
  </svg>
  <ol>
    <li>{say('inside.1')}</li>
    <li>{say(isApple() ? 'inside.2.apple' : 'inside.2')}</li>
  </ol>
  <p class="quiet">{say('inside.kept')}</p>
</section>
<section class="card">
  <label>{say('inside.or')}<input readonly bind:this={field} value={window.location.href} onfocus={(e) => e.currentTarget.select()} /></label>
  <button type="button" onclick={copy}>{say(copied ? 'invite.copied' : 'invite.copy')}</button>
</section>

<style>
  svg {
    width: 100%;
  }
  .page {
    fill: var(--panel);
    stroke: var(--line);
    stroke-width: 2;
  }
  .line {
    stroke: var(--line);
    stroke-width: 2;
  }
  .dots {
    fill: var(--ink);
  }
  .ring,
  .arrow {
    fill: none;
    stroke: var(--g1);
    stroke-width: 4;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  text {
    fill: var(--ink);
    font-size: 17px;
    font-weight: 700;
  }
  ol {
    display: grid;
    gap: 8px;
    padding-left: 1.4em;
    list-style: decimal;
    font-size: 1.1em;
    font-weight: 700;
  }
</style>
