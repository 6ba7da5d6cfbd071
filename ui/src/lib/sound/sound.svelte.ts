import { untrack } from 'svelte';
import { stopSpeech } from './aloud.svelte';
import { passSilentSwitch } from './audiosession';
import { framed } from '../browser/framed';

// The tones of alarms and messages, generated with Web Audio so that no file has to load, and the rule for repeating them.

export type Tone = 'first' | 'other' | 'assigned' | 'lost' | 'ended' | 'announced' | 'answered' | 'sighted' | 'unread';

/** Notes of a tone: frequency in Hz, start and length in seconds. */
const notes: Record<Tone, [number, number, number][]> = {
  first: [
    [880, 0, 0.22],
    [660, 0.24, 0.22],
    [880, 0.48, 0.22],
    [660, 0.72, 0.3],
  ],
  other: [
    [587, 0, 0.16],
    [784, 0.18, 0.24],
  ],
  assigned: [
    [523, 0, 0.14],
    [659, 0.16, 0.14],
    [784, 0.32, 0.3],
  ],
  lost: [
    [440, 0, 0.25],
    [311, 0.28, 0.45],
  ],
  ended: [
    [587, 0, 0.3],
    [440, 0.34, 0.3],
    [311, 0.68, 0.7],
  ],
  announced: [
    [1047, 0, 0.09],
    [1319, 0.11, 0.14],
  ],
  answered: [[698, 0, 0.12]],
  sighted: [
    [1047, 0, 0.12],
    [1319, 0.14, 0.12],
    [1568, 0.28, 0.2],
    [1047, 0.6, 0.12],
    [1319, 0.74, 0.12],
    [1568, 0.88, 0.3],
  ],
  unread: [
    [988, 0, 0.18],
    [988, 0.24, 0.18],
    [784, 0.48, 0.4],
  ],
};

/** How often a tone repeats until it is answered, in ms. The others sound once. */
const repeat: Partial<Record<Tone, number>> = { first: 5_000, assigned: 10_000, ended: 15_000, unread: 60_000 };

/** Muting always ends after this time, in ms. */
export const longestMute = 10 * 60_000;

/** An answer in a channel is softer than all other tones. */
const volumeOf = (tone: Tone): number => (tone === 'answered' ? 0.15 : 0.5);

/** Messages that arrive within so many ms of a chime share it: those that were missed may come in several frames. */
const chimeCovers = 2_000;

/** The gap between two tones, in seconds, so that five simultaneous alarms are heard as five. */
const pause = 0.3;
/** A tone that would have to wait longer for earlier ones is skipped, in seconds. */
const longestWait = 6;

/** Where the browser needs no gesture, audio starts within so many ms. */
const startsWithin = 300;

/** The browser's AudioContext; undefined if it has none. */
const audio = (): typeof AudioContext | undefined =>
  window.AudioContext ?? (window as unknown as { webkitAudioContext?: typeof AudioContext }).webkitAudioContext;

/** Sound plays tones once a gesture has unlocked audio, and repeats those of unanswered alarms. */
export class Sound {
  /** Browsers play nothing before a gesture. While this is true, the page shows a red bar. */
  locked = $state(true);
  /** It is not known yet whether the browser wants a gesture; the red bar waits. */
  starting = $state(false);
  mutedUntil = $state(0);
  muteReason = $state('');
  /** How many tones were due on this page, audible or not; for tests, and for a person at a silent desk. */
  played = 0;
  #context: AudioContext | undefined;
  #ringing = new Map<string, Tone>();
  /** One timer for each kind of tone, however many alarms share it. */
  #repeats = new Map<Tone, ReturnType<typeof setInterval>>();
  /** When the last scheduled tone ends, in the audio context's time. */
  #over = 0;
  /** When each tone chimed last, by the monotonic clock. */
  #chimed = new Map<Tone, number>();

  /** Whether the page must say that no alarm would sound. */
  get unheard(): boolean {
    return this.locked && !this.starting && !framed;
  }

  /**
   * Unlocks audio without a gesture where the browser allows it: at a kiosk with that setting, or after a gesture on the
   * previous page.
   */
  begin(): void {
    if (this.#context) return;
    this.starting = true;
    void this.unlock();
    setTimeout(() => {
      this.starting = false;
      void this.unlock(); // a gesture may have come before the page listened for one
    }, startsWithin);
  }

  /** Where the browser wants a gesture, it resolves only after a call from one. */
  async unlock(): Promise<void> {
    const Context = audio();
    if (!Context) return;
    passSilentSwitch();
    const context = (this.#context ??= new Context());
    const follow = (): void => {
      this.locked = context.state !== 'running';
    };
    context.onstatechange = follow;
    await context.resume().catch(() => undefined); // it stays locked, and the page says so
    follow();
  }

  /**
   * Safe in an effect: untrack keeps the effect from depending on state read here, otherwise unlocking would play the
   * tone again.
   */
  play(tone: Tone): void {
    untrack(() => this.#play(tone));
  }

  /** Plays a tone for new messages, unless it has just done so. */
  chime(tone: Tone): void {
    if (performance.now() - (this.#chimed.get(tone) ?? -Infinity) < chimeCovers) return;
    this.#chimed.set(tone, performance.now());
    this.play(tone);
  }

  #play(tone: Tone): void {
    this.played++;
    stopSpeech();
    document.documentElement.dataset['tone'] = tone;
    document.documentElement.dataset['tones'] = String(this.played);
    const context = this.#context;
    if (!context || this.locked || Date.now() < this.mutedUntil) return;
    const wait = Math.max(0, this.#over - context.currentTime);
    if (wait > longestWait) return;
    for (const [frequency, start, length] of notes[tone]) this.#note(context, frequency, wait + start, length, volumeOf(tone));
    const [, start, length] = notes[tone][notes[tone].length - 1] ?? [0, 0, 0];
    this.#over = context.currentTime + wait + start + length + pause;
    if (tone === 'first' || tone === 'assigned' || tone === 'sighted') vibrate([400, 150, 400]);
    if (tone === 'announced') vibrate([200]);
  }

  /**
   * Plays a tone now and repeats it until stop is called. A name that already rings is ignored; alarms with the same tone
   * share one timer.
   */
  ring(name: string, tone: Tone): void {
    if (this.#ringing.has(name)) return;
    this.#ringing.set(name, tone);
    this.play(tone);
    const every = repeat[tone];
    if (every && !this.#repeats.has(tone)) this.#repeats.set(tone, setInterval(() => this.play(tone), every));
  }

  stop(name: string): void {
    const tone = this.#ringing.get(name);
    this.#ringing.delete(name);
    if (!tone || [...this.#ringing.values()].includes(tone)) return;
    clearInterval(this.#repeats.get(tone));
    this.#repeats.delete(tone);
  }

  /** Stops every name that is not in the set. */
  keepOnly(names: Set<string>): void {
    for (const name of [...this.#ringing.keys()]) if (!names.has(name)) this.stop(name);
  }

  mute(ms: number, reason: string): void {
    this.mutedUntil = Date.now() + Math.min(ms, longestMute);
    this.muteReason = reason;
  }

  unmute(): void {
    this.mutedUntil = 0;
  }

  #note(context: AudioContext, frequency: number, start: number, length: number, volume: number): void {
    const at = context.currentTime + start;
    const tone = context.createOscillator();
    const gain = context.createGain();
    tone.type = 'triangle';
    tone.frequency.value = frequency;
    gain.gain.setValueAtTime(0, at);
    gain.gain.linearRampToValueAtTime(volume, at + 0.02);
    gain.gain.setValueAtTime(volume, at + length - 0.04);
    gain.gain.linearRampToValueAtTime(0, at + length);
    tone.connect(gain).connect(context.destination);
    tone.start(at);
    tone.stop(at + length);
  }
}

function vibrate(pattern: number[]): void {
  if ('vibrate' in navigator) navigator.vibrate(pattern);
}
