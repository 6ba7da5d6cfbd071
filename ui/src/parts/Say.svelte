<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { Draft } from '../lib/outbox/draft.svelte';
  import { enclosing, voicePlaceholder, type Item } from '../lib/outbox/outbox.svelte';
  import { formatVoice } from '../lib/sound/voice';
  import { say } from '../words/words.svelte';
  import PhotoInput from './PhotoInput.svelte';
  import SentMark from './SentMark.svelte';
  import VoiceInput from './VoiceInput.svelte';

  // Writes, photographs or says something to everybody who works on the incident, or speaks in the channel of its alarm.
  const { desk, incident: i, kind = 'note' }: {
    desk: Desk;
    incident: Shown;
    kind?: 'note' | 'announced' | 'reported_back';
  } = $props();

  const id = $props.id();

  // Mounted anew for each incident and kind.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`${kind === 'note' ? 'line' : kind}.${i.id}`, { words: '' });
  const form = draft.value;
  let photo = $state<Blob>();
  let voice = $state<Blob>();
  let last = $state<Item>();

  const words = $derived(form.words.trim());
  /** Until the thread shows it. The channel lists what waits itself. */
  const waiting = $derived(kind === 'note' && last && last.state !== 'taken' ? last : undefined);
  const label = $derived(say(kind === 'note' ? 'desk.say.all' : `channel.${kind}`));
  /** During an alarm, and beside a conversation with the reporter, there are two places to write: each says who reads it. */
  const readers = $derived(kind !== 'note' || (i.alarm?.open && i.timeline) ? say(`channel.${kind}.readers`) : i.conversations?.length ? say('talk.readers.not') : '');

  async function submit(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    if (!words && !photo && !voice) return;
    const action = kind === 'note' ? enclosing(photo, voice, words) : { kind, ...(words ? { words } : {}), ...(voice ? { voice: voicePlaceholder } : {}) };
    const item = desk.do(i.id, action, photo, voice);
    draft.sent(item);
    photo = voice = undefined;
    last = await item;
  }
</script>

<form onsubmit={(e) => void submit(e)} aria-label={label}>
  <input bind:value={form.words} maxlength={kind === 'note' ? 1000 : 500} autocomplete="off" aria-label={label} aria-describedby={readers ? id : undefined} placeholder={label} />
  {#if kind === 'note'}<PhotoInput bind:photo small />{/if}
  {#if desk.county.knows(formatVoice)}<VoiceInput bind:voice small />{/if}
  {#if words || photo || voice}<button type="submit" class="act">{say('desk.say.send')}</button>{/if}
  {#if waiting}<SentMark item={waiting} />{/if}
  {#if readers}<small {id} class="quiet">{readers}</small>{/if}
</form>

<style>
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  input {
    flex: 1 1 120px;
    width: 0;
    min-width: 0;
  }
  small {
    flex-basis: 100%;
    margin-top: -4px;
  }
</style>
