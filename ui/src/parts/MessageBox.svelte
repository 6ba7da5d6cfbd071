<script lang="ts" module>
  import type { Desk } from '../lib/desk/desk.svelte';

  type Enclosed = Record<'photo' | 'voice', Blob | undefined>;

  /** A stored draft holds only words. Its photo and recording wait here while the box shows another audience or is closed. */
  const waiting = new WeakMap<Desk, Record<string, Enclosed>>();
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { Draft } from '../lib/outbox/draft.svelte';
  import { photoPlaceholder, voicePlaceholder } from '../lib/outbox/item';
  import { formatVoice } from '../lib/sound/voice';
  import type { Audience } from '../lib/talk/audiences';
  import { say } from '../words/words.svelte';
  import LengthLimit from './LengthLimit.svelte';
  import PhotoInput from './PhotoInput.svelte';
  import VoiceInput from './VoiceInput.svelte';

  // Writes to one audience; mount it anew for another. If that closes meanwhile, it shows what was not sent until its writer has seen that.
  const { desk, incident, to, sent }: { desk: Desk; incident: string; to: Audience; sent?: () => void } = $props();

  const id = $props.id();
  const draft = untrack(() => new Draft(to.id, { words: '' }));
  const key = untrack(() => `${desk.session.person?.id ?? ''}/${to.id}`);
  let { photo, voice } = $state(untrack(() => waiting.get(desk)?.[key]) ?? { photo: undefined, voice: undefined });

  $effect(() => void waiting.set(desk, { ...waiting.get(desk), [key]: { photo, voice } }));

  const words = $derived(draft.value.words.trim());
  const begun = $derived(Boolean(words || photo || voice));
  /** The placeholder says enough about a channel until somebody begins to write. */
  const warns = $derived(to.caution && (begun || to.kind === 'messaged'));
  const takesPhoto = $derived(to.kind === 'note' || to.kind === 'messaged');

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (!begun) return;
    const body = { ...(words ? { words } : {}), ...(photo ? { photo: photoPlaceholder } : {}), ...(voice ? { voice: voicePlaceholder } : {}) };
    draft.sent(desk.do(incident, to.action(body), photo, voice));
    photo = voice = undefined;
    sent?.();
  }

  function discard(): void {
    draft.clear();
    photo = voice = undefined;
  }
</script>

{#if to.open}
  <form class={{ wide: takesPhoto }} onsubmit={submit} aria-label={to.name}>
    <input bind:value={draft.value.words} autocomplete="off" aria-label={to.name} aria-describedby={id} placeholder={to.readers} /><LengthLimit text={draft.value.words} most={to.kind === 'note' ? 1000 : 500} />
    {#if takesPhoto}<PhotoInput bind:photo small />{/if}
    {#if desk.county.knows(formatVoice)}<VoiceInput bind:voice small />{/if}
    {#if begun}<button type="submit">{say('desk.say.send')}</button>{/if}
  </form>
  <p {id} class={{ hidden: !warns }}>{to.caution || to.readers}</p>
{:else if begun}
  <div class="notice" role="alert">
    <span>{say('talk.unsent')} <strong>{words}</strong></span>
    <button type="button" onclick={discard}>{say('app.ok')}</button>
  </div>
{/if}

<style>
  form,
  .notice {
    display: flex;
    flex: 1 1 11em;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 0;
  }
  .wide {
    flex-basis: 14em;
  }
  input,
  span {
    flex: 1 1 5em;
    width: 0;
    overflow-wrap: anywhere;
  }
  input::placeholder {
    color: var(--quiet);
    opacity: 1;
  }
  button {
    padding: 8px 12px;
  }
  p,
  .notice {
    flex-basis: 100%;
  }
  p {
    color: var(--stale);
  }
</style>
