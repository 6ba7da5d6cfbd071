import { expect, it, vi } from 'vitest';
import { Renewal } from './renewal.svelte';

it('a page that stays open detects a newer version, and ignores a station that is down', async () => {
  const page = '<script type="module" src="/assets/patrol-1.js"></script>';
  document.head.innerHTML = page;
  const answers = [new Response(page), new Response('', { status: 503 }), new Response(page.replace('-1', '-2'))];
  vi.stubGlobal('fetch', async () => answers.shift());
  const renewal = new Renewal();
  const seen: boolean[] = [];
  for (let k = 0; k < 3; k++) {
    await renewal.check();
    seen.push(renewal.due);
  }
  expect(seen).toEqual([false, false, true]);
});
