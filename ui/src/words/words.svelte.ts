import { fetchAhead } from '../lib/browser/ahead';
import { device } from '../lib/browser/storage';
// In the built screens this holds only the texts that the loaded code names: see scripts/words.js.
import { zh } from './zh';

export type Language = 'zh' | 'en';
export type Key = keyof typeof zh;
export type Filling = Record<string, string | number>;

const storeKey = 'hive.language';

let english: typeof import('./en') | undefined;

/** The screen's language: Chinese, unless somebody has switched on this device. English is fetched when it is chosen. */
class Chosen {
  language = $state<Language>('zh');
  /** English was asked for and could not be fetched. */
  failed = $state(false);

  /** Switches to English if this device had it last; undefined if nothing is to be awaited. */
  restore(): Promise<void> | undefined {
    return device.read(storeKey) === 'en' ? this.toggle() : undefined;
  }

  async toggle(): Promise<void> {
    const next = this.language === 'zh' ? 'en' : 'zh';
    try {
      if (next === 'en') english ??= await fetchAhead('english').then(() => import('./en'));
    } catch {
      this.failed = true;
      return;
    }
    [this.language, this.failed] = [next, false];
    device.write(storeKey, next);
    // Screen readers need the page's language.
    document.documentElement.lang = next === 'zh' ? 'zh-CN' : 'en';
  }
}

export const chosen = new Chosen();

export function fill(pattern: string, filling: Filling): string {
  return pattern.replace(/\{(\w+)\}/g, (whole, name: string) => String(filling[name] ?? whole));
}

/** The text for a key, in the screen's language. */
export function say(key: Key, filling: Filling = {}): string {
  return fill((chosen.language === 'en' && english ? english.en : zh)[key], filling);
}

/** What a problem's code means, on a screen in English. */
export const problemInEnglish = (code: string): string | undefined => (chosen.language === 'en' ? english?.problemsInEnglish[code] : undefined);

export function isKey(key: string): key is Key {
  return key in zh;
}

/** A value that has no name here. Screens never show an id; what people wrote is shown as it is. */
export const unnamed = (value: string, instead: Key = 'name.unknown'): string => (/^[a-z][a-z0-9_.-]*$/.test(value) ? say(instead) : value);

/** The text for a value of the API. */
export function sayName(family: 'role' | 'status' | 'stepped' | 'source' | 'level' | 'rating' | 'evidence' | 'clock' | 'task' | 'delivered' | 'notifier' | 'missed' | 'post' | 'reads.why' | 'similar.loses' | 'phone.travel', name: string): string {
  const key = `${family}.${name}` as Key;
  return key in zh ? say(key) : unnamed(name, family === 'role' ? 'name.role' : 'name.unknown');
}
