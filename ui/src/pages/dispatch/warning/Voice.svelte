<script lang="ts">
  import { untrack, type ComponentProps } from 'svelte';
  import type { WarningDraft, WarningForecast, WarningTerms, WarningView } from '../../../lib/api/api';
  import { Problem, type Client } from '../../../lib/api/client';
  import { Recorder } from '../../../lib/sound/voice';
  import VoiceInput from '../../../parts/VoiceInput.svelte';
  import { reasonOf } from '../../../words/reason';
  import { adviceWords, warningTitle } from '../../../words/warning';
  import { say } from '../../../words/words.svelte';
  import type { Spoken } from './draft';

  // Records the order in the desk's own voice, and uploads it at once. Make it anew for each body.
  let { spoken = $bindable(), speaking = $bindable(), client, body, of }: { spoken: Spoken; speaking: boolean; client: Client; body: WarningDraft; of: WarningView | undefined } = $props();

  const { terms } = untrack(() => body);
  const said = (t: WarningTerms): string => JSON.stringify([t.hazard, t.level, t.issuer, t.advice, !t.move, !t.drill]);
  const ask = (more: Partial<WarningDraft>): Promise<WarningForecast> => client.post(`/v1/warnings/forecast${of ? `?warning=${of.id}` : ''}`, { ...body, ...more });
  const isNew = $derived(of && said(of.terms) !== said(terms));
  const before = untrack(() => spoken);
  let trouble = $state(before.wav && before.words !== said(terms) ? say('roll.voice.stale') : '');
  let saysKeys = $state(false);
  let doing = $state<ComponentProps<typeof VoiceInput>['doing']>('idle');

  spoken = { wav: before.words === said(terms) ? before.wav : undefined, words: said(terms) };
  // Other words keep no recording, so this asks whether the line lacks its phrases.
  ask({ terms: { ...terms, calls: true, issuer: '?' } }).then((f) => (saysKeys = Boolean(f.lacks)), () => undefined);

  $effect(() => {
    speaking = doing === 'recording' || doing === 'reading';
    return () => (speaking = false);
  });

  $effect(() => {
    const { wav } = spoken;
    let current = true;
    if (!wav) return;
    trouble = '';
    const uploaded = untrack(() => client.photo(wav)).then(async (voice) => ({ voice, forecast: await ask({ voice }) }));
    spoken.uploaded = uploaded.then((taken) => current && (spoken.taken = taken), (e: unknown) => {
      if (current) [trouble, spoken.wav] = [reasonOf(e), e instanceof Problem && e.status === 422 ? undefined : wav];
    });
    return () => ([current, spoken.taken] = [false, undefined]);
  });
</script>

<section class="card" style:display="grid" style:gap="8px" style:margin-block="8px" style:padding="12px 14px" aria-label={say('roll.voice')}>
  <h3>{say('roll.voice')}</h3>
  <p style:overflow-wrap="anywhere">{terms.drill ? `${say('app.drill')}! ` : ''}{isNew ? say('roll.voice.changed') : ''}{say('roll.voice.script', { issuer: terms.issuer, title: warningTitle(terms), advice: adviceWords(terms) })} {saysKeys ? say('roll.voice.keys') : ''}</p>
  <VoiceInput bind:voice={spoken.wav} bind:doing longest={30} files />
  {#if !Recorder.possible}<p class="quiet">{say('roll.voice.insecure')}</p>{/if}
  {#if trouble}<p class="notice" role="alert">{trouble}</p>{/if}
  {#if spoken.wav}<p class={spoken.taken ? 'quiet' : 'notice'} role="status">{say(spoken.taken ? 'roll.voice.ready' : 'roll.voice.waits')}</p>
  {:else if of?.voice && !trouble}<p class="notice">{say(isNew ? 'roll.voice.stale' : 'roll.voice.kept')}</p>{/if}
</section>
