import type L from 'leaflet';
import type { Labels } from './labels';
import type { Palette } from './palette';

/** Draws a pin whose tip is at p. */
export function drawPin(c: CanvasRenderingContext2D, p: L.Point, palette: Palette, labels: Labels): void {
  const head = p.subtract([0, 22]);
  c.beginPath();
  c.arc(head.x, head.y, 11, Math.PI * 0.83, Math.PI * 0.17);
  c.lineTo(p.x, p.y);
  c.closePath();
  c.fillStyle = palette.act;
  c.strokeStyle = palette.paper;
  c.lineWidth = 2;
  c.fill();
  c.stroke();
  c.beginPath();
  c.arc(head.x, head.y, 4, 0, 2 * Math.PI);
  c.fillStyle = palette.paper;
  c.fill();
  labels.keep(head, 12);
}
