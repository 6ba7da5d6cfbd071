import { describe, expect, it } from 'vitest';
import { photosOf, voicesOf } from '../incident/enclosed';
import { wavOf } from './voice';

describe('a voice message', () => {
  it('is written as stations store it: loud samples are cut, not wrapped', async () => {
    const b = new DataView(await wavOf(new Float32Array([0, 1, -1, 3, -3])).arrayBuffer());
    expect(b.byteLength).toBe(44 + 10);
    expect([b.getUint32(24, true), b.getUint16(22, true), b.getUint16(34, true), b.getUint32(40, true)]).toEqual([8000, 1, 16, 10]);
    expect([0, 1, 2, 3, 4].map((k) => b.getInt16(44 + 2 * k, true))).toEqual([0, 32767, -32767, 32767, -32767]);
  });

  it('is found in whatever event names it, and is not taken for a photo', () => {
    const evidence = { body: { evidence: [{ kind: 'voice', sha256: 'v' }, { kind: 'photo', sha256: 'p' }, { kind: 'words', words: 'w' }] } };
    expect([photosOf(evidence), voicesOf(evidence)]).toEqual([['p'], ['v']]);
    expect([photosOf({ body: { voice: 'v' } }), voicesOf({ body: { voice: 'v' } })]).toEqual([[], ['v']]);
  });
});
