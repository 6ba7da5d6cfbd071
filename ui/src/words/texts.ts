import { say, type Key } from './words.svelte';

/** What a station sends in the place of a text that it does not have, as in alerts/texts.go, and what the screen says. */
const states: Record<string, Key> = {
  '（文字不在本站，联通派出所站点后显示 · text not at this station yet）': 'text.nothere',
  '（文字尚未传到本站 · text has not arrived yet）': 'text.awaited',
  '（文字已丢失，请重新说明 · text lost, please say it again）': 'text.lost',
  '（文字已按规定删除 · text erased）': 'text.erased',
};

const marked = new RegExp(`(${Object.keys(states).join('|')})`);

/** Splits a text into what somebody wrote and the states of what is missing. */
export function textParts(text: string): { words: string; state: boolean }[] {
  return text
    .split(marked)
    .filter(Boolean)
    .map((part) => {
      const key = states[part];
      return { words: key ? say(key) : part, state: key !== undefined };
    });
}

/** The same as one string, for titles and sentences. */
export const textWords = (text: string): string =>
  textParts(text)
    .map((p) => p.words)
    .join('');

/** Whether a text, or a part of it, is missing. */
export const isMissing = (text: string): boolean => marked.test(text);

/** The texts that are here: a form must not offer the state of a text as if somebody had written it. */
export function textsHere<T extends object>(texts: T): T {
  return Object.fromEntries(Object.entries(texts).filter(([, s]) => typeof s !== 'string' || !isMissing(s))) as T;
}
