<script lang="ts">
  import type { Action } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { enclosing, photoPlaceholder, type Item } from '../../lib/outbox/outbox.svelte';
  import type { Service } from '../../lib/county/services';
  import { formatVoice } from '../../lib/sound/voice';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import VoiceInput from '../../parts/VoiceInput.svelte';
  import { say } from '../../words/words.svelte';
  import WhenPicker from './WhenPicker.svelte';

  // Adds one thing to a reported incident. Each field states who will read it.
  const { desk, id, doing, services, shown, close }: { desk: Desk; id: string; doing: string; services: Service[]; shown: boolean; close: () => void } = $props();

  // The form belongs to one incident.
  // svelte-ignore state_referenced_locally
  const caller = new Draft(`kiosk.caller.${id}`, { number: '', name: '' });
  // svelte-ignore state_referenced_locally
  const police = new Draft(`kiosk.police.${id}`, { number: '' });
  let photo = $state<Blob>();
  let voice = $state<Blob>();

  const tell = (action: Action, file?: Blob, said?: Blob): Promise<Item> => desk.do(id, action, file, said);

  function send(): void {
    if (doing === 'photo') {
      // A photo of whoever is searched for is for all who search; what somebody says is for those who handle the incident.
      if (shown && photo) void tell({ kind: 'described', photo: photoPlaceholder }, photo);
      const rest = shown ? undefined : photo;
      if (rest ?? voice) void tell(enclosing(rest, voice), rest, voice);
    } else if (doing === 'phone') {
      giveNumber();
    } else if (doing === 'cancel') {
      void tell({ kind: 'cancel_requested' });
    }
  }

  function giveNumber(): void {
    const [number, name] = [caller.value.number.trim(), caller.value.name.trim()];
    caller.sent(tell({ kind: 'caller_given', number, ...(name ? { name } : {}) }));
  }

  /** The form opens only while nobody may ring, so a refusal needs no message. */
  function answerRing(form: HTMLFormElement | null, agrees: boolean): void {
    if (!form?.reportValidity()) return;
    giveNumber();
    if (agrees) void tell({ kind: 'messaged', may_ring: true });
    close();
  }

  function called(service: Service): void {
    const number = police.value.number.trim();
    police.sent(tell({ kind: 'emergency_called', service, ...(number ? { number } : {}) }));
    close();
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (doing === 'ring') return; // only a button gives or refuses consent
    if (doing === 'called') {
      // Enter in the field: with several numbers, only a button can say which was called.
      if (services[0] && !services[1]) called(services[0]);
      return;
    }
    send();
    close();
  }
</script>

{#if doing === 'move'}
  <WhenPicker
    choose={(wish) => {
      void tell({ kind: 'wished', ...wish });
      close();
    }}
  />
  <button type="button" onclick={close}>{say('app.back')}</button>
{:else}
  <form onsubmit={submit}>
    {#if doing === 'photo'}
      <p>{say(shown ? 'kiosk.seen' : 'seen.police')}</p>
      <PhotoInput bind:photo />
      {#if desk.county.knows(formatVoice)}
        {#if shown}<p>{say('seen.police')}</p>{/if}
        <VoiceInput bind:voice />
      {/if}
    {:else if doing === 'phone' || doing === 'ring'}
      <label>{say('kiosk.callback.number')} <small class="quiet">{say(doing === 'ring' ? 'talk.ring.seen' : 'kiosk.callback.seen')}</small><input type="tel" bind:value={caller.value.number} required maxlength="20" autocomplete="off" /></label>
      <label>{say('kiosk.callback.name')}<input bind:value={caller.value.name} maxlength="40" autocomplete="off" /></label>
      {#if doing === 'ring'}
        <p id="ring"><strong>{say('talk.ring.ask')}</strong></p>
        <div class="pair" role="group" aria-labelledby="ring">
          <button type="button" onclick={(e) => answerRing(e.currentTarget.form, true)}>{say('talk.ring.yes')}</button>
          <button type="button" onclick={(e) => answerRing(e.currentTarget.form, false)}>{say('talk.ring.no')}</button>
        </div>
      {/if}
    {:else if doing === 'called'}
      <label>{say('kiosk.called.number')}<input bind:value={police.value.number} maxlength="40" autocomplete="off" /></label>
    {/if}
    <div class="pair">
      {#if doing === 'called'}
        {#each services as service (service)}<button type="button" class="act" onclick={() => called(service)}>{say('kiosk.called.yes', { service })}</button>{/each}
      {:else if doing !== 'ring'}
        <button type="submit" class="act" disabled={doing === 'photo' && !photo && !voice}>{say(doing === 'cancel' ? 'book.cancel.yes' : 'kiosk.add.send')}</button>
      {/if}
      <button type="button" class:plain={doing === 'ring'} onclick={close}>{say('app.back')}</button>
    </div>
  </form>
{/if}

<style>
  form {
    gap: 14px;
  }
  .pair {
    display: flex;
    gap: 12px;
  }
  .pair button {
    flex: 1 1 0;
    min-height: 76px;
  }
  .pair .act {
    flex-grow: 2;
  }
</style>
