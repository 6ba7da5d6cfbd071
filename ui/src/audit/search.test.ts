import { expect, test } from 'vitest';
import { dayOf } from '../lib/time/times';
import { Search, type Entry, type Filter } from './search';

const at = (minutesAgo: number): string => new Date(Date.UTC(2026, 10, 24, 4) - minutesAgo * 60_000).toISOString();
const many = <T>(n: number, make: (k: number) => T): T[] => Array.from({ length: n }, (_, k) => make(k));

/** The three routes, each with its own way of paging. Seven reads share each time, so that pages end among them. */
function county() {
  const reads = many(1200, (k) => ({ at: at(Math.floor(k / 7) * 40), by: `r${k}`, name: k === 1100 ? 'Jin' : 'Li' }));
  const changes = many(700, (k) => ({ at: at(k * 10 + 1), index: 700 - k, by: `c${k}`, by_name: k === 699 ? 'Jin' : 'Yu', what: [] }));
  const lines = many(250, (k) => ({ at: at(k * 25 + 2), who: `a${k}`, who_name: 'Yu', what: k ? 'password' : 'get-box-log', result: 'ok' }));
  const asked: string[] = [];
  const broken = { path: 'nothing' };
  function answer(path: string): unknown {
    const q = new URLSearchParams(path.split('?')[1]);
    asked.push(path);
    if (path.includes(broken.path)) throw new Error('down');
    if (path.startsWith('/v1/reads')) return { reads: reads.filter((r) => r.at < (q.get('to') ?? 'z')).slice(0, Number(q.get('limit'))) };
    if (path.startsWith('/v1/changes')) {
      const rest = changes.filter((c) => c.index < Number(q.get('before') ?? Infinity));
      return { changes: rest.slice(0, 30), next: rest[30] && rest[30].index + 1 };
    }
    const [from, all] = [Number(q.get('next')), q.has('q') ? [] : lines];
    return { lines: all.slice(from, from + 100), next: all[from + 100] && String(from + 100), stations: [{ id: 'post', state: from === 100 ? 'silent' : 'searched' }] };
  }
  const get = <T>(path: string): Promise<T> => Promise.resolve(path).then(answer) as Promise<T>;
  const search = (filter: Partial<Filter> = {}): Search => new Search({ get, search: get }, { from: '', to: '', of: '', q: '', failed: false, ...filter });
  return { reads, changes, lines, asked, broken, search };
}

const idOf = (e: Entry): string | undefined => (e.source === 'access' ? e.who : e.by);
async function all(s: Search): Promise<(string | undefined)[]> {
  while (!s.ended) await s.more();
  return s.entries.map(idOf);
}

test('every entry comes once and in its place, and a look at a box only as a change', async () => {
  const { reads, changes, lines, search } = county();
  const s = search();
  await s.more();
  expect(s.entries).toHaveLength(100);
  const want = [...reads, ...changes, ...lines.slice(1).map((l) => ({ ...l, by: l.who }))].sort((a, b) => b.at.localeCompare(a.at));
  expect(await all(s)).toEqual(want.map((e) => e.by));
  expect(s.stations).toEqual([{ id: 'post', state: 'silent' }]);
  expect((await all(search({ of: 'access:export' })))[0]).toBe('a0');
});

test('a search that has found nothing so far has not ended', async () => {
  const s = county().search({ q: 'Jin', of: 'changes' });
  await s.more();
  expect([s.entries, s.ended]).toEqual([[], false]);
  expect(await all(s)).toEqual(['c699']);
  expect(await all(county().search({ q: 'Jin' }))).toEqual(['r1100', 'c699']);
});

test('changes are kept to the days, and older pages are not fetched', async () => {
  const { changes, asked, search } = county();
  const day = '2026-11-23';
  expect(await all(search({ of: 'changes:rules', from: day, to: day }))).toEqual(changes.filter((c) => dayOf(c.at) === day).map((c) => c.by));
  expect(asked).toHaveLength(9);
  expect(asked[0]).toBe('/v1/changes?subject=rules');
});

test('a source that fails is named, and the others go on', async () => {
  for (const [path, found] of [['/v1/changes', 1450], ['before=', 1479]] as const) {
    const { broken, search } = county();
    broken.path = path;
    const s = search();
    expect(await all(s)).toHaveLength(found);
    expect(s.failures.map(([source]) => source)).toEqual(['changes']);
  }
});

test('only the log of access has failures', async () => {
  const { asked, search } = county();
  await search({ failed: true }).more();
  expect(asked).toEqual(['/v1/access-log?failed=true']);
});
