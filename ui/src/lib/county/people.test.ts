import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Problem, Unreachable } from '../api/client';
import { County } from './county.svelte';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

const officer = (id: string, name: string, phone = '') => ({ id, name, phone, roles: ['officer'], home: '', grids: ['nanshi'] });

function countyAt(answer: (path: string) => unknown) {
  const county = new County();
  const get = vi.fn(async (path: string) => answer(path) as never);
  county.people.use({ get });
  return { county, paths: () => get.mock.calls.map(([path]) => path) };
}

test('a page asks once for those whom it names, also for who has left', async () => {
  const { county, paths } = countyAt(() => ({
    people: [officer('p-wang', '王强', '13800000001')],
    former: [{ id: 'p-left', name: '孙磊' }],
    namesakes: [officer('p-other', '王　强', '13800000002')],
  }));
  const names = () => ['p-wang', 'p-left', 'p-deleted'].map((id) => county.nameOf(id));
  expect([...names(), county.nameOf('p-left', '孙磊')]).toEqual(['…', '…', '…', '孙磊']);
  await vi.runAllTimersAsync();
  expect(names()).toEqual([expect.stringMatching(/^王强.*民警.*0001/), '孙磊', '姓名不详']);
  await vi.runAllTimersAsync();
  expect(paths()).toEqual(['/v1/names?id=p-wang,p-left,p-deleted']);
});

test('a name stays while it is requested again and while the link is cut, and then follows the station', async () => {
  let name: string | undefined = '高远';
  const { county } = countyAt(() => (name ? { people: [officer('p', name)] } : Promise.reject(new Unreachable())));
  const shownAfter = async (ms: number): Promise<string[]> => {
    const before = county.nameOf('p');
    await vi.advanceTimersByTimeAsync(ms);
    return [before, county.nameOf('p')];
  };
  expect(await shownAfter(1)).toEqual(['…', '高远']);
  name = undefined;
  county.people.refresh();
  expect(await shownAfter(1)).toEqual(['高远', '高远']);
  name = '高原';
  await shownAfter(5_000);
  expect(await shownAfter(1)).toEqual(['高远', '高原']);
});

test('many names are requested a hundred at a time, and a list does not wait long for a silent station', async () => {
  const ids = Array.from({ length: 250 }, (_, k) => `p${k}`);
  const { county, paths } = countyAt(() => ({ people: [] }));
  void county.people.prepare([...ids, undefined, 'kiosk:xinzhuang']);
  await vi.runAllTimersAsync();
  expect(paths().map((p) => p.split(',').length)).toEqual([100, 100, 50]);
  const shown = vi.fn();
  void countyAt(() => new Promise(() => undefined)).county.people.prepare(ids).then(shown);
  await vi.advanceTimersByTimeAsync(500);
  expect(shown).toHaveBeenCalled();
});

test('whoever takes over the desk does not inherit telephone numbers', async () => {
  const { county } = countyAt(() => ({ people: [officer('p', '高远', '13800000001')] }));
  county.person('p');
  await vi.runAllTimersAsync();
  expect(county.person('p')?.phone).toBe('13800000001');
  county.reloadAll();
  expect(county.person('p')).toMatchObject({ name: '高远', phone: '' });
});

test('a station with an older version is asked for the whole list', async () => {
  const { county, paths } = countyAt((path) => (path === '/v1/people' ? { people: [officer('a', '高远'), officer('b', '马军')] } : Promise.reject(new Problem(404, {}))));
  const read = () => [county.nameOf('a'), county.people.rolesAt('grid', 'nanshi'), county.people.rolesAt('home', 'empty')];
  read();
  await vi.runAllTimersAsync();
  expect([...read(), county.nameOf('b')]).toEqual(['高远', ['officer', 'officer'], [], '马军']);
  await vi.runAllTimersAsync();
  expect(paths().filter((p) => p.startsWith('/v1/names'))).toHaveLength(1);
});
