<script lang="ts">
  import type { Message, Shown } from '../lib/api/api';
  import { clock } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { timeOf } from '../lib/time/times';
  import { speakerWords } from '../words/channel';
  import { exactWords } from '../words/spot';
  import { say } from '../words/words.svelte';
  import Photo from './Photo.svelte';
  import Voice from './Voice.svelte';
  import Written from './Written.svelte';
  import StrikeOut from './StrikeOut.svelte';

  // One message of an alarm's channel: who said it to whom and when, its words, and its recording. A sighting has a place, and may have a photo.
  const { desk, incident, message: m, card, onCard }: { desk: Desk; incident: Shown; message: Message; /** as for Photo */ card?: ((hash: string) => void) | undefined; onCard?: string | undefined } = $props();
</script>

<p class="who quiet">
  {say(`channel.by.${m.kind}`, { who: speakerWords(m, desk.session.person?.id) })}
  <time class="figures" datetime={m.seen_at ?? m.at}>{timeOf(m.seen_at ?? m.at, clock.now).replace(/:\d\d$/, '')}</time>
</p>
{#if m.words}<p><Written text={m.words} /></p>{/if}
{#if m.place}<p>{exactWords(m.place, desk.county)}</p>{/if}
{#if m.photo}<Photo photos={desk.photos} hash={m.photo} {card} onCard={m.photo === onCard} />{/if}
{#if m.voice}<Voice photos={desk.photos} hash={m.voice} />{/if}
{#if m.kind === 'clue'}<StrikeOut {desk} {incident} clue={m.event} own={m.by === desk.session.person?.id} />{/if}

<style>
  .who {
    font-size: 14px;
    font-weight: 400;
  }
</style>
