import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Aloud, wordsIn } from './aloud.svelte';
import { Sound } from './sound.svelte';

const voice = (lang: string, localService = true): SpeechSynthesisVoice => ({ lang, localService, name: lang, voiceURI: lang, default: false });
let voices: SpeechSynthesisVoice[];
let said: string[];
let arrived: () => void;

beforeEach(() => {
  vi.useFakeTimers();
  [voices, said] = [[], []];
  vi.stubGlobal('speechSynthesis', {
    getVoices: () => voices,
    addEventListener: (_: string, listen: () => void) => (arrived = listen),
    speak: (u: { text: string; voice: SpeechSynthesisVoice }) => said.push(`${u.voice.lang}: ${u.text}`),
    cancel: () => said.push('silence'),
  });
  vi.stubGlobal('SpeechSynthesisUtterance', function (this: { text: string }, text: string) {
    this.text = text;
  });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('reading aloud', () => {
  it.each([
    ['zh-CN', true],
    ['cmn', true],
    ['zh-TW', true],
    ['zh-HK', false], // Cantonese
    ['yue', false],
    ['cmn-latn-pinyin', false], // cannot read characters
    ['en-US', false],
  ])('a voice for %s reads Chinese: %s', (lang, reads) => {
    voices = [voice(lang)];
    expect(Boolean(new Aloud().voice)).toBe(reads);
  });

  it('uses local voices only, including those that load later', () => {
    voices = [voice('zh-CN', false)];
    const aloud = new Aloud();
    aloud.say('已收到您的上报');
    vi.runAllTimers();
    expect(aloud.voice).toBeUndefined();
    expect(said.filter((s) => s !== 'silence')).toEqual([]);
    voices = [voice('zh-CN', false), voice('cmn')];
    arrived();
    aloud.say('已收到您的上报');
    vi.runAllTimers();
    expect(said.slice(-1)).toEqual(['cmn: 已收到您的上报']);
  });

  it('is stopped by a tone, also before its first word', () => {
    voices = [voice('zh-CN')];
    const aloud = new Aloud();
    aloud.say('2 人在路上');
    new Sound().play('first');
    vi.runAllTimers();
    expect(said).not.toContain('zh-CN: 2 人在路上');
    aloud.say('2 人在路上');
    vi.runAllTimers();
    expect(said.slice(-1)).toEqual(['zh-CN: 2 人在路上']);
    new Sound().play('first');
    expect(said.slice(-1)).toEqual(['silence']);
  });

  it('reads visible text in its order and in one language', () => {
    const page = document.createElement('section');
    page.innerHTML = `<h2>出了什么事？ <span lang="en">What has happened?</span></h2><button><svg><title>x</title></svg><strong>求助</strong><span lang="en">Help</span></button>
      <span aria-hidden="true">张</span><p>请同时拨打 <b>110</b></p><button class="unsaid">读给我听</button><i>›</i>`;
    expect(wordsIn(page)).toBe('出了什么事？求助，请同时拨打，110');
  });
});
