<script lang="ts">
  import { onMount } from 'svelte';
  import { askEntry, rememberedCounty } from '../lib/session/entry';
  import { reasonOf } from '../words/reason';
  import { SecondFactor, type FactorProof } from '../lib/session/secondfactor.svelte';
  import { keysUsable } from '../lib/session/securitykey';
  import { say } from '../words/words.svelte';
  import FactorField from './FactorField.svelte';
  import PasswordField from './PasswordField.svelte';

  // Login with password or security key. The input stays until it was correct.
  const { enter, login: known = '', button }: { enter: (login: string, password?: string, factor?: FactorProof) => Promise<void>; login?: string; button: string } = $props();

  // svelte-ignore state_referenced_locally
  let login = $state(known);
  let password = $state('');
  const factor = new SecondFactor();
  let trouble = $state('');
  let busy = $state(false);
  // The page's own post may be down: another one then takes the key.
  let keys = $state(keysUsable() && Boolean(rememberedCounty()?.keys));

  onMount(async () => {
    keys = keysUsable() && (await askEntry().then((e) => e.ways.includes('key'), () => keys));
  });

  async function submit(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    await go(password);
  }

  async function go(word?: string): Promise<void> {
    busy = true;
    trouble = '';
    try {
      await enter(login.trim(), word, factor.proof);
    } catch (e) {
      if (!factor.asks(e)) trouble = reasonOf(e);
    } finally {
      busy = false;
    }
  }
</script>

<form onsubmit={submit}>
  <label>
    {say('door.login')}
    <input bind:value={login} oninput={() => factor.reset()} autocomplete="username" autocapitalize="off" spellcheck="false" required data-first={known ? undefined : ''} />
  </label>
  <PasswordField bind:value={password} label={say('door.password')} first={Boolean(known)} />
  <FactorField {factor} />
  {#if trouble}<p role="alert" class="notice">{trouble}</p>{/if}
  <button type="submit" class="act" disabled={busy}>{busy ? say('door.busy') : button}</button>
  {#if keys}
    <button type="button" disabled={busy || !login.trim()} onclick={() => void go()}>{say('key.enter')}</button>
  {/if}
</form>

<style>
  .act {
    min-height: 52px;
  }
</style>
