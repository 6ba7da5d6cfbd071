import { expect, it } from 'vitest';
import { cornersOf, outlineOf } from './outline';

it('reads and writes the example of the format’s documentation', () => {
  const corners = [{ lon: -120.2, lat: 38.5 }, { lon: -120.95, lat: 40.7 }, { lon: -126.453, lat: 43.252 }];
  expect(outlineOf(corners)).toBe('_p~iF~ps|U_ulLnnqC_mqNvxq`@');
  expect(cornersOf('_p~iF~ps|U_ulLnnqC_mqNvxq`@')).toEqual(corners);
});
