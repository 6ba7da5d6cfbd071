// Runs before each file of unit tests.
import { webcrypto } from 'node:crypto';
import { ReadableStream } from 'node:stream/web';

if (window.usedByTests) throw new Error('test files share a window, and so their timers: run at least two workers');
window.usedByTests = true;

// Browsers have these, and jsdom lacks them.
crypto.subtle ??= webcrypto.subtle;
window.ReadableStream ??= ReadableStream;
