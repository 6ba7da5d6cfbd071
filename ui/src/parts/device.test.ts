import { cleanup, render } from '@testing-library/svelte';
import { afterEach, expect, it } from 'vitest';
import type { Category, Shown } from '../lib/api/api';
import DeviceMark from './DeviceMark.svelte';

afterEach(cleanup);

it.each([
  ['设备报警', 'input', true, []],
  ['自动上报', 'input', false, []],
  ['设备报警', 'input', false, [{}]],
  ['设备报警', 'input', undefined, []],
  ['设备故障', 'input_fault', false, []],
  ['', 'kiosk', false, []],
])('says "%s" for source %s, alarm category %s and waves %j', (words, source, alarm, waves) => {
  const category = alarm === undefined ? undefined : ({ alarm } as Category);
  expect(render(DeviceMark, { of: { source, waves } as Shown, category }).container.textContent).toBe(words);
});
