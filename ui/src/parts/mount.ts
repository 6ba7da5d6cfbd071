import { mount, type Component } from 'svelte';
import { leaveInputMethods } from '../lib/browser/inputmethods';
import '../styles/standby.css';
import { chosen } from '../words/words.svelte';

/** How long a page waits for English before it begins in Chinese, in ms. */
const englishWithin = 4_000;

/** Mounts a page's component in place of the emergency numbers. Each page's main.ts calls only this. */
export function mountPage(page: Component): void {
  const target = document.getElementById('app');
  if (!target) throw new Error('the page has no #app');
  if (document.querySelector('#too-old:not([hidden])')) return;
  leaveInputMethods();
  const start = (): void => {
    mount(page, { target });
    document.getElementById('standby')?.remove();
  };
  const english = chosen.restore();
  if (english) void Promise.race([english, new Promise((late) => setTimeout(late, englishWithin))]).then(start);
  else start();
}
