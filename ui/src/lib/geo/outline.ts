import type { Point } from '../api/api';

// The border of a sector is an encoded polyline with five decimals, latitude first. Mirrors alerts/outline.go.

const scale = 1e5;

export function outlineOf(corners: Point[]): string {
  let out = '';
  const last = [0, 0];
  for (const p of corners) {
    [p.lat, p.lon].forEach((degrees, k) => {
      const steps = Math.round(degrees * scale);
      const change = (steps - (last[k] ?? 0)) * 2;
      last[k] = steps;
      let v = change < 0 ? ~change : change;
      for (; v >= 0x20; v >>= 5) out += String.fromCharCode(((v & 0x1f) | 0x20) + 63);
      out += String.fromCharCode(v + 63);
    });
  }
  return out;
}

export function cornersOf(outline: string): Point[] {
  let k = 0;
  const change = (): number => {
    let v = 0;
    for (let shift = 0, more = true; more && k < outline.length; shift += 5) {
      const c = outline.charCodeAt(k++) - 63;
      v |= (c & 0x1f) << shift;
      more = c >= 0x20;
    }
    return v & 1 ? ~(v >> 1) : v >> 1;
  };
  const out: Point[] = [];
  for (let lat = 0, lon = 0; k < outline.length; ) {
    lat += change();
    lon += change();
    out.push({ lon: lon / scale, lat: lat / scale });
  }
  return out;
}
