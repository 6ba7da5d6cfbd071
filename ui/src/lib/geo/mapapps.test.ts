import { beforeEach, expect, it } from 'vitest';
import { lastApp, mapApps, mapLink, rememberApp } from './mapapps';

beforeEach(() => localStorage.clear());

// The golden vector of datum.test.ts: 511 m east-west and 120 m north-south of the WGS-84 place.
const yongqing = { lon: 116.5, lat: 39.32 };

it('passes each app the shifted place in its own order and datum', () => {
  const asked = Object.fromEntries(
    mapApps.map((app) => {
      const { host, pathname, searchParams } = new URL(mapLink(app, yongqing, '目的地'));
      return [app, { at: host + pathname, ...Object.fromEntries(searchParams) }];
    }),
  );
  expect(asked).toEqual({
    amap: { at: 'uri.amap.com/marker', position: '116.505935,39.321082', name: '目的地', coordinate: 'gaode', callnative: '1', src: 'hivemesh' },
    baidu: {
      at: 'api.map.baidu.com/marker',
      location: '39.321082,116.505935',
      title: '目的地',
      content: '目的地',
      coord_type: 'gcj02',
      output: 'html',
      src: 'webapp.hivemesh.hivemesh',
    },
    tencent: {
      at: 'apis.map.qq.com/uri/v1/marker',
      marker: 'coord:39.321082,116.505935;title:目的地;addr:目的地',
      coord_type: '2',
      referer: 'hivemesh',
    },
  });
});

it('offers the app chosen last, and a known one before that', () => {
  expect(lastApp()).toBe('amap');
  rememberApp('tencent');
  expect(lastApp()).toBe('tencent');
  localStorage.setItem('hive.mapapp', 'another');
  expect(lastApp()).toBe('amap');
});
