import { chosen, type Language } from '../../words/words.svelte';

// Reads text aloud with local voices only: remote voices send the text to their vendor.

/**
 * Language tags that browsers and Debian's speech-dispatcher use for Mandarin and English. Cantonese voices (yue, zh-HK)
 * do not qualify.
 */
const voiceLanguages: Record<Language, RegExp> = { zh: /^(zh$|zh[-_](CN|TW|SG|Hans|Hant|cmn)|cmn(?!.*latn))/i, en: /^en/i };

/** Relative to the voice's normal rate, which is 1. */
const speechRate = 0.9;
/** Chromium drops an utterance that follows cancel() at once. Milliseconds. */
const speakDelay = 60;

/** Missing in old browsers. */
const synthesis = (): SpeechSynthesis | undefined => window.speechSynthesis;

/** The utterance about to start; a page has one speech queue. */
let next: ReturnType<typeof setTimeout> | undefined;

/** Stops reading aloud: alarm tones take precedence over speech. */
export function stopSpeech(): void {
  clearTimeout(next);
  synthesis()?.cancel();
}

export class Aloud {
  #voices = $state.raw<SpeechSynthesisVoice[]>([]);
  speaking = $state(false);

  constructor() {
    const loadVoices = (): void => void (this.#voices = synthesis()?.getVoices().filter((v) => v.localService) ?? []);
    loadVoices(); // many browsers load their voices later
    synthesis()?.addEventListener?.('voiceschanged', loadVoices);
  }

  /** A voice for the screen's language; undefined if there is none. */
  get voice(): SpeechSynthesisVoice | undefined {
    return this.#voices.find((v) => voiceLanguages[chosen.language].test(v.lang));
  }

  /** Reads the words, and stops what is being read. */
  say(words: string): void {
    const { voice } = this;
    this.stop();
    if (!voice || !words) return;
    const said = new SpeechSynthesisUtterance(words);
    [said.voice, said.lang, said.rate] = [voice, voice.lang, speechRate];
    said.onend = said.onerror = () => (this.speaking = false);
    this.speaking = true;
    next = setTimeout(() => synthesis()?.speak(said), speakDelay);
  }

  stop(): void {
    this.speaking = false;
    stopSpeech();
  }
}

/** The visible text of a part of the page, in the screen's language and in reading order. */
export function wordsIn(part: Element): string {
  const said: string[] = [];
  const walk = (node: Node): void => {
    if (node instanceof Text) said.push(node.data.trim());
    if (!(node instanceof Element) || node.matches('[aria-hidden=true], .hidden, .unsaid, svg, textarea, select')) return;
    const { lang } = node as HTMLElement;
    if (lang && !lang.startsWith(chosen.language)) return;
    // A place for a line break is no pause.
    if (node.firstElementChild?.matches('wbr')) said.push(node.textContent.trim());
    else node.childNodes.forEach(walk);
  };
  part.childNodes.forEach(walk);
  const [comma, stops] = chosen.language === 'zh' ? ['，', /[，。？！：；]$/] : [', ', /[.,?!:;]$/];
  return said.filter((s) => /[\p{L}\p{N}]/u.test(s)).reduce((all, s) => all + (!all ? '' : stops.test(all) ? (comma === '，' ? '' : ' ') : comma) + s, '');
}
