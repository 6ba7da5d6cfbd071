import type L from 'leaflet';
import { expect, test } from 'vitest';
import { around, Labels } from './labels';
import type { Palette } from './palette';

const point = (x: number, y: number): L.Point => ({ x, y }) as L.Point;

/** Places labels and returns their positions; a character is ten pixels wide. */
function written(ask: (labels: Labels) => void): Record<string, [number, number]> {
  const at: Record<string, [number, number]> = {};
  const labels = new Labels(point(400, 300));
  ask(labels);
  const still = (): void => undefined;
  const c = { save: still, translate: still, rotate: still, restore: still, measureText: (w: string) => ({ width: 10 * w.length }), strokeText: () => undefined, fillText: (w: string, x: number, y: number) => (at[w] = [x, y]) };
  labels.write(c as unknown as CanvasRenderingContext2D, { size: 12 } as Palette);
  return at;
}

test('labels of adjacent places cover neither each other nor a mark', () => {
  const [post, village] = [point(200, 150), point(205, 165)];
  const at = written((labels) => {
    labels.add('post', around(post, 10));
    labels.add('village', around(village, 10));
    labels.keep(post, 10);
    labels.keep(village, 10);
  });
  expect(at['post']?.[1]).toBeLessThan(150);
  expect(at['village']?.[1]).toBeGreaterThan(165);
});

test('a label without room is left out, and none is cut off at the edge', () => {
  const at = written((labels) => {
    labels.add('first', [[100, 100, 'center']]);
    labels.add('second', [[105, 102, 'center']]);
    labels.add('at the edge', around(point(395, 150), 10));
  });
  expect(Object.keys(at)).toEqual(['first', 'at the edge']);
  expect(at['at the edge']?.[0]).toBeLessThan(395 - 110);
});

test('a label along a road is drawn only where the space is free', () => {
  const at = written((labels) => {
    labels.keep(point(100, 100), 8);
    labels.along('crossed by a mark', point(90, 90), Math.PI / 4);
    labels.along('free', point(250, 200), Math.PI / 4);
  });
  expect(Object.keys(at)).toEqual(['free']);
});

test('reserved labels keep their space and are not drawn twice', () => {
  const at = written((labels) => {
    labels.add('village', [[200, 150, 'center']]);
    labels.reserve({ measureText: () => ({ width: 70 }) } as unknown as CanvasRenderingContext2D, { size: 12 } as Palette);
    labels.add('road', [[210, 152, 'center']]);
  });
  expect(at).toEqual({});
});
