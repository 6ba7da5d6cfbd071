import type { Point } from '../api/api';
import { toDatum } from './datum';
import { device } from '../browser/storage';

/** The map apps that can open a place. */
export const mapApps = ['amap', 'baidu', 'tencent'] as const;
export type MapApp = (typeof mapApps)[number];

const key = 'hive.mapapp';

/** The app chosen last on this device. */
export function lastApp(): MapApp {
  const last = device.read(key);
  return mapApps.find((a) => a === last) ?? 'amap';
}

export const rememberApp = (app: MapApp): void => device.write(key, app);

/**
 * The link that opens a place in an app, or on its web page if the app is not installed. Each app has its own order of
 * coordinates and its own name for the datum (lbs.amap.com/api/uri-api, lbsyun.baidu.com uri/api/web,
 * lbs.qq.com/webApi/uriV1). The title is sent to that company: it must say nothing about the incident.
 */
export function mapLink(app: MapApp, place: Point, title: string): string {
  const p = toDatum(place, 'gcj02');
  const [lon, lat] = [p.lon.toFixed(6), p.lat.toFixed(6)];
  const name = encodeURIComponent(title);
  switch (app) {
    case 'amap':
      return `https://uri.amap.com/marker?position=${lon},${lat}&name=${name}&coordinate=gaode&callnative=1&src=hivemesh`;
    case 'baidu':
      return `https://api.map.baidu.com/marker?location=${lat},${lon}&title=${name}&content=${name}&coord_type=gcj02&output=html&src=webapp.hivemesh.hivemesh`;
    case 'tencent':
      return `https://apis.map.qq.com/uri/v1/marker?marker=coord:${lat},${lon};title:${name};addr:${name}&coord_type=2&referer=hivemesh`;
  }
}
