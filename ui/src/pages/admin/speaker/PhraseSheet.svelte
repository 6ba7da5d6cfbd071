<script lang="ts">
  import type { Phrase } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { reasonOf } from '../../../words/reason';
  import VoiceInput from '../../../parts/VoiceInput.svelte';
  import { say } from '../../../words/words.svelte';
  import Confirm from '../Confirm.svelte';
  import Fetched from './Fetched.svelte';
  import { nextLacking, pathOf, samplePath, useOf, wordsOf, type Use } from './script';

  // One phrase: listen to it, record it, remove it.
  const { client, phrase, all, use, seconds, changed, choose }: {
    client: Client;
    phrase: Phrase;
    all: Phrase[];
    use: Use;
    seconds: number;
    changed: () => Promise<void>;
    choose: (id?: string) => void;
  } = $props();

  let voice = $state<Blob>();
  let busy = $state(false);
  let removing = $state(false);
  let trouble = $state('');
  // Derived, so that a reloaded list does not fetch the same sounds again.
  const path = $derived(pathOf(phrase));
  const recording = $derived(phrase.state === 'not_here' || phrase.state === 'waiting' ? undefined : phrase.sha256);
  const sample = $derived(use === 'loudspeaker' ? samplePath(all, phrase) : '');
  const next = $derived(nextLacking(all, phrase));

  async function change(send: () => Promise<unknown>): Promise<void> {
    [busy, removing, trouble] = [true, false, ''];
    try {
      await send();
      voice = undefined;
      await changed();
    } catch (e) {
      trouble = reasonOf(e);
    }
    busy = false;
  }
</script>

<div class="card">
  {#if phrase.state !== 'unused'}<p class="quiet">{say('speaker.say', { n: seconds })}</p>{/if}
  <h2>{wordsOf(phrase)}</h2>
  {#if phrase.word}<p>{useOf(phrase)}</p>{/if}
  <p role="status">{say(`speaker.state.${phrase.state}`)}</p>
  {#if recording}
    {#key recording}
      <Fetched {client} {path} label={say('speaker.present')} />
      {#if sample}<Fetched {client} path={sample} label={say('speaker.sample')} />{/if}
    {/key}
  {/if}
  {#if phrase.state !== 'unused'}
    <div role="group" aria-label={say('speaker.new')}><VoiceInput bind:voice longest={seconds} /></div>
  {/if}
  {#if voice}
    {const wav = $derived(voice)}
    <button type="button" class="act" disabled={busy} onclick={() => change(() => client.sound(path, wav))}>{say(phrase.sha256 ? 'speaker.replace' : 'speaker.save')}</button>
  {/if}
  {#if trouble}<p class="notice" role="alert">{trouble}</p>{/if}
  <div class="buttons">
    {#if next && !voice}<button type="button" onclick={() => choose(next.id)}>{say('speaker.next')}</button>{/if}
    {#if phrase.sha256}<button type="button" class="plain" disabled={busy} onclick={() => (removing = true)}>{say('speaker.remove')}</button>{/if}
    <button type="button" class="plain" onclick={() => choose()}>{say('speaker.back')}</button>
  </div>
</div>
{#if removing}
  <Confirm title={say('speaker.remove')} agree={() => change(() => client.drop(path))} close={() => (removing = false)}>
    <p>{say('speaker.remove.means')}</p>
    {#if phrase.word}<p>{useOf(phrase)}</p>{/if}
  </Confirm>
{/if}

<style>
  .card {
    display: grid;
    gap: 14px;
    max-width: 620px;
    padding: 20px;
  }
  h2 {
    font-size: 1.8em;
  }
</style>
