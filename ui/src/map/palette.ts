import type { Grade } from '../lib/api/api';
import type { Paint } from './base/kinds';

/** The colours for drawing on a canvas, read from the page's theme. */
export interface Palette {
  background: string;
  paper: string;
  line: string;
  ink: string;
  text: string;
  fine: string;
  stale: string;
  act: string;
  honey: string;
  onHoney: string;
  grades: Record<Grade, string>;
  font: string;
  /** The size of labels in pixels: that of the text around the map. */
  size: number;
  dark: boolean;
  /** The base map's colours: muted, so that people and incidents stand out. */
  base: Record<Paint | 'edge', string>;
}

export function readPalette(element: Element): Palette {
  const style = getComputedStyle(element);
  const v = (name: string): string => style.getPropertyValue(name).trim();
  return {
    background: v('--map-ground'),
    paper: v('--ground'),
    line: v('--map-line'),
    ink: v('--map-ink'),
    text: v('--ink'),
    fine: v('--fine'),
    stale: v('--stale'),
    act: v('--act'),
    honey: v('--honey'),
    onHoney: v('--on-honey'),
    grades: { 1: v('--g1'), 2: v('--g2'), 3: v('--g3'), 4: v('--g4') },
    font: style.fontFamily,
    size: parseFloat(style.fontSize),
    dark: parseInt(v('--map-ground').slice(1, 3), 16) < 0x80,
    base: {
      built: v('--map-built'),
      wood: v('--map-wood'),
      water: v('--map-water'),
      stream: v('--map-water'),
      house: v('--map-house'),
      path: v('--map-edge'),
      rail: v('--map-edge'),
      minor: v('--map-road'),
      major: v('--map-road'),
      highway: v('--map-highway'),
      edge: v('--map-edge'),
    },
  };
}
