import { expect, it } from 'vitest';
import { areaOf, decode, encode, groundAt, united, without } from './ground';

const [a, b, c] = [{ lon: 116.5021, lat: 39.3201 }, { lon: 116.5001, lat: 39.3201 }, { lon: 116.5019, lat: 39.3204 }];

// node/internal/incident/searchgrid/ground_test.go has the same vector.
it('has the form that stations read, in whatever order it was walked', () => {
  const form = 'moPxrSsBgAAAAAAAAAEBAAAAAAAAAA==';
  expect([encode(groundAt([a, b, c])), encode(groundAt([c, b, a]))]).toEqual([form, form]);
  expect(decode(form)).toEqual(groundAt([a, b, c]));
});

it('counts a square once', () => {
  const both = united(groundAt([a, b]), groundAt([b, c]));
  expect(areaOf(both)).toBeCloseTo(3 * 27.8 * 21.5, -1);
  expect(without(both, groundAt([b]))).toEqual(groundAt([a, c]));
});
