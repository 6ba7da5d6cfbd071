import { device } from '../lib/browser/storage';
import { en } from './en';
import { zh } from './zh';

export type Language = 'zh' | 'en';
export type Key = keyof typeof zh;
export type Filling = Record<string, string | number>;

const catalogues: Record<Language, Record<Key, string>> = { zh, en };
const storeKey = 'hive.language';

/** The screen's language: Chinese, unless somebody has switched on this device. */
class Chosen {
  language = $state<Language>(device.read(storeKey) === 'en' ? 'en' : 'zh');

  constructor() {
    this.#mark();
  }

  toggle(): void {
    this.language = this.language === 'zh' ? 'en' : 'zh';
    device.write(storeKey, this.language);
    this.#mark();
  }

  /** Screen readers need the page's language. */
  #mark(): void {
    document.documentElement.lang = this.language === 'zh' ? 'zh-CN' : 'en';
  }
}

export const chosen = new Chosen();

export function fill(pattern: string, filling: Filling): string {
  return pattern.replace(/\{(\w+)\}/g, (whole, name: string) => String(filling[name] ?? whole));
}

/** The text for a key, in the screen's language. */
export function say(key: Key, filling: Filling = {}): string {
  return fill(catalogues[chosen.language][key], filling);
}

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
