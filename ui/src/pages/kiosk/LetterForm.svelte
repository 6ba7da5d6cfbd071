<script lang="ts">
  import type { Conversation, Shown } from '../../lib/api/api';
  import { messageIn } from '../../lib/talk/conversation.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { photoPlaceholder, voicePlaceholder } from '../../lib/outbox/item';
  import { say } from '../../words/words.svelte';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import VoiceInput from '../../parts/VoiceInput.svelte';

  // Writes a message in a conversation. If that ends meanwhile, it shows what was not sent until its writer has seen that.
  const { desk, incident: i, conversation: c, open }: { desk: Desk; incident: Shown; conversation: Conversation; open: boolean } = $props();

  const id = $props.id();
  // Mounted anew for each conversation.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`talk.words.${c.report}`, { words: '' });
  let photo = $state<Blob>();
  let voice = $state<Blob>();

  const words = $derived(draft.value.words.trim());
  const begun = $derived(Boolean(words || photo || voice));
  const label = $derived(say('talk.write.worker'));
  /** At a kiosk the number alone opens a conversation. Both sides are told so before they write. */
  const exposed = $derived(c.at_kiosk);

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (!begun) return;
    const body = { ...(words ? { words } : {}), ...(photo ? { photo: photoPlaceholder } : {}), ...(voice ? { voice: voicePlaceholder } : {}) };
    draft.sent(desk.do(i.id, messageIn(i, c, body), photo, voice));
    photo = voice = undefined;
  }

  function discard(): void {
    draft.clear();
    photo = voice = undefined;
  }
</script>

{#if open}
  <form onsubmit={submit} aria-label={label}>
    {#if exposed}<small id="{id}-kiosk" class="exposed">{say('talk.readers.kiosk')}</small>{/if}
    <input bind:value={draft.value.words} autocomplete="off" aria-label={label} aria-describedby={exposed ? `${id}-kiosk ${id}` : id} placeholder={label} /><LengthLimit text={draft.value.words} most={500} />
    <PhotoInput bind:photo small />
    <VoiceInput bind:voice hold />
    {#if begun}<button type="submit" class="act">{say('desk.say.send')}</button>{/if}
    <small {id} class={['quiet', { known: !exposed && c.messages?.some((m) => !m.from) }]}>{say(exposed ? 'talk.readers.too' : 'talk.readers')}</small>
  </form>
{:else if begun}
  <div class="notice" role="alert">
    <p>{say('talk.unsent')} <strong>{words}</strong></p>
    <button type="button" onclick={discard}>{say('app.ok')}</button>
  </div>
{/if}

<style>
  form,
  .notice {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  input,
  .notice p {
    flex: 1 1 240px;
    width: 0;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  form :global(button) {
    padding-right: 10px;
    padding-left: 10px;
  }
  small {
    flex-basis: 100%;
    margin-top: -4px;
    line-height: 1.2;
  }
  .exposed {
    margin-top: 0;
    color: var(--stale);
    font-weight: 700;
  }
  /* Whoever has written has read it, and the messages need the room. */
  @media (max-height: 600px) {
    .known {
      display: none;
    }
  }
</style>
