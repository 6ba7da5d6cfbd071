import { afterEach, expect, it, vi } from 'vitest';
import { Client } from '../lib/api/client';
import { Explained, reasonOf } from './reason';

afterEach(() => vi.unstubAllGlobals());

it.each([new TypeError('Failed to fetch'), new DOMException('signal is aborted without reason', 'AbortError'), 'Load failed'])('never repeats the browser: %s', async (thrown) => {
  vi.stubGlobal('fetch', () => Promise.reject(thrown));
  const failure = await new Client(() => '', () => '').get('/v1/rules').catch((e: unknown) => e);
  expect(failure).toHaveProperty('message', '');
  for (const e of [failure, thrown]) expect(reasonOf(e)).toMatch(/^[^a-z]+$/i);
});

it('shows an error that was worded for people', () => {
  expect(reasonOf(new Explained('请再碰一下'))).toBe('请再碰一下');
});
