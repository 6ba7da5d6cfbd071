<script lang="ts">
  import type { SecondFactor } from '../lib/session/secondfactor.svelte';
  import { say } from '../words/words.svelte';
  import QrCode from './QrCode.svelte';

  // The code from an authenticator app, and the first time how to set the app up. An admin whose factor was lifted leaves it empty.
  const { factor }: { factor: SecondFactor } = $props();
  let input = $state<HTMLInputElement>();
  $effect(() => input?.focus());
</script>

{#if factor.setup}
  <p role="status"><strong>{say('factor.setup')}</strong> {say('factor.scan')}</p>
  <div><QrCode text={factor.setup.uri} label={say('factor.qr')} /></div>
  <p>{say('factor.typed')}<code>{factor.setup.secret.replace(/(.{4})(?=.)/g, '$1 ')}</code></p>
{/if}
{#if factor.asked}
  <label>
    {say('factor.code')}
    <input bind:this={input} bind:value={factor.code} inputmode="numeric" autocomplete="one-time-code" maxlength="12" required={Boolean(factor.setup)} />
  </label>
  {#if !factor.setup}<p class="quiet">{say('factor.lost')}</p>{/if}
{/if}

<style>
  div {
    width: 220px;
    margin: 0 auto;
  }
  code {
    display: block;
    user-select: all;
  }
</style>
