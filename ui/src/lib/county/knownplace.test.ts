import { expect, test } from 'vitest';
import type { Shown } from '../api/api';
import { withKnownPlace } from './knownplace';

const atPost = { category: 'domestic_violence', place: { lon: 116.50234, lat: 39.32123, words: '东街3号' } } as Shown;
const atBox: Shown = { ...atPost, place: { lon: 116.5, lat: 39.32, radius: 450 }, village_only: true };

test('an officer keeps the exact place at a box, until the desk corrects it', () => {
  expect(withKnownPlace(atBox, atPost)).toEqual({ ...atPost, village_only: false });
  expect(withKnownPlace({ ...atBox, correction: 'ab' }, atPost)).toMatchObject(atBox);
  expect(withKnownPlace(atBox, atBox)).toEqual(atBox);
});
