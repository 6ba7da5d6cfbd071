import { expect, it } from 'vitest';
import { countAfterMerge } from '../../pages/dispatch/merged';
import type { Line, ServerFrame, Shown } from './api';
import { County } from '../county/county.svelte';
import { pageLines } from './earlier';
import { Bases } from './patches';
import { dangerNote, saidDanger } from '../talk/redbutton';
import { saidEarlier, threadSoFar, unseen } from '../talk/thread.svelte';

type Step = Extract<ServerFrame, { type: 'patch' }>['patch'][number];
const everything = { timeline: 0, thread: 0 };
const names = { person: () => undefined, nameOf: () => '' };

function dice(seed: number): (n: number) => number {
  return (n) => (seed = (seed * 48271) % 2147483647) % n;
}

const note = (n: number, more = {}): Line => ({ event: `e${n}`, kind: 'note', by: `p${n % 3}`, at: '', told_at: '', station: 's', verdict: 'accepted', body: { words: `w${n}` }, ...more });

/** A station's side of one incident: its whole timeline, and what hive.v3 makes of it. */
class Station {
  lines: Line[] = [];
  asked = 0;

  #pages(): { digest: string; timeline: Line[] }[] {
    return Array.from({ length: Math.max(0, Math.floor(this.lines.length / pageLines) - 1) }, (_, k) => {
      const timeline = this.lines.slice(k * pageLines, (k + 1) * pageLines);
      return { digest: JSON.stringify(timeline), timeline };
    });
  }

  paged(): Shown {
    const pages = this.#pages();
    const said: Record<string, number> = {};
    for (const l of pages.flatMap((p) => p.timeline)) if (l.verdict === 'accepted') said[l.by ?? ''] = (said[l.by ?? ''] ?? 0) + 1;
    const earlier = pages.length ? { earlier: { timeline: pages.map((p) => p.digest), said_by: said } } : {};
    return { id: 'x', timeline: this.lines.slice(pages.length * pageLines), ...earlier } as Shown;
  }

  get<T>(path: string): Promise<T> {
    const query = new URL(path, 'http://a').searchParams;
    const from = Number(query.get('from'));
    this.asked++;
    return Promise.resolve({ pages: this.#pages().slice(from, from + Number(query.get('pages'))) } as T);
  }
}

/** A JSON Patch from a to b. */
function diff(a: unknown, b: unknown, path = ''): Step[] {
  if (JSON.stringify(a) === JSON.stringify(b)) return [];
  if (Array.isArray(a) && Array.isArray(b)) {
    const gone = a.slice(b.length).map((): Step => ({ op: 'remove', path: `${path}/${b.length}` }));
    return [...gone, ...b.flatMap((value, k): Step[] => (k < a.length ? diff(a[k], value, `${path}/${k}`) : [{ op: 'add', path: `${path}/${k}`, value }]))];
  }
  if (typeof a !== 'object' || typeof b !== 'object') return [{ op: 'replace', path, value: b }];
  const [x, y] = [a, b] as [Record<string, unknown>, Record<string, unknown>];
  return Object.keys({ ...x, ...y }).flatMap((key): Step[] => {
    const at = `${path}/${key.replace(/~/g, '~0').replace(/\//g, '~1')}`;
    return !(key in y) ? [{ op: 'remove', path: at }] : key in x ? diff(x[key], y[key], at) : [{ op: 'add', path: at, value: y[key] }];
  });
}

it.each([1, 2, 3])('holds what a page of hive.v2 holds, whatever changes (seed %i)', async (seed) => {
  const [roll, station, county] = [dice(seed), new Station(), new County()];
  let [bases, sent]: [Bases, Shown | undefined] = [new Bases(), undefined];
  for (let n = 0; n < 250; n++) {
    const [k, what] = [roll(station.lines.length || 1), station.lines.length < 2 ? 99 : roll(100)];
    const lines = (station.lines = [...station.lines]);
    if (what < 5) lines[k] = { ...note(n), ...lines[k], body: { 'a/~b': n } }; // a text is erased, or arrives
    else if (what < 8) lines[k] = { ...note(n), ...lines[k], verdict: 'stale' };
    else if (what < 12) lines.push(...lines.splice(-2).reverse()); // recorded in another order
    else if (what < 15) lines.splice(k, 1); // the person sees less
    else if (what < 18) [bases, sent] = [new Bases(), undefined]; // another connection
    else lines.push(note(n));
    if (roll(4) === 0) continue; // coalesced
    const [now, own] = [station.paged(), roll(2) ? { may: ['note' as const], undoing: true } : {}];
    const before = JSON.stringify(sent);
    const frame = bases.expand(sent ? { type: 'patch', cell: 'c', patch: diff(sent, now), incident: { id: 'x', ...own } } : { type: 'incident', cell: 'c', incident: { ...now, ...own } });
    expect(frame).toEqual({ type: 'incident', cell: 'c', incident: { ...now, ...own } });
    expect(JSON.stringify(sent)).toBe(before);
    sent = now;
    county.apply(frame as ServerFrame);
    const i = county.incidents.get('x') as Shown;
    expect(unseen(i, 'p0', names)).toBe(unseen({ id: 'x', timeline: lines } as Shown, 'p0', names));
    const held = county.pages.extend(i, everything);
    expect(held.timeline?.map((l) => l.event)).toEqual(lines.slice(held.lacks.timeline * pageLines).map((l) => l.event));
    if (roll(3) > 0) continue;
    await county.pages.load(station, i, everything);
    expect(county.pages.extend(i, everything).timeline).toEqual(lines);
  }
  expect(station.lines.length).toBeGreaterThan(5 * pageLines);
  expect(station.asked).toBeLessThan(40);
});

it('takes no patch that does not fit', () => {
  const patch = (...steps: Step[]): ServerFrame => ({ type: 'patch', cell: 'c', patch: steps, incident: { id: 'x' } });
  const bases = new Bases();
  expect(bases.expand(patch())).toBeUndefined();
  bases.expand({ type: 'incident', cell: 'c', incident: { id: 'x', timeline: [note(1)] } as Shown });
  for (const path of ['/timeline/2', '/timeline/x', '/chase/marks', '/id/0', '/__proto__/x']) expect(bases.expand(patch({ op: 'add', path, value: 1 })), path).toBeUndefined();
  expect(bases.expand(patch({ op: 'remove', path: '/timeline/1' }))).toBeUndefined();
  expect(bases.expand(patch())).toBeDefined();
  bases.expand({ type: 'withdrawn', incident: 'x' });
  expect(bases.expand(patch())).toBeUndefined();
});

it('shows no page that the incident does not name', async () => {
  const [station, { pages }] = [new Station(), new County()];
  station.lines = Array.from({ length: 45 }, (_, n) => note(n));
  const i = station.paged();
  station.lines[3] = note(3, { body: {} });
  await expect(pages.load(station, i, everything)).rejects.toThrow('has changed');
  expect(pages.extend(i, everything).lacks.timeline).toBe(1);
});

it('draws its conclusions from the earlier pages too', () => {
  const facts = [note(0, { body: { words: dangerNote } }), note(1, { kind: 'merged' })];
  const i = { id: 'x', raised_by: 'p0', timeline: [note(2), note(3, { kind: 'receipts' })], earlier: { timeline: ['d'], facts, after_merge: 18, said_by: { p0: 1 } } } as unknown as Shown;
  expect(saidDanger(i)).toBe(true);
  expect(countAfterMerge(i)).toBe(19);
  expect(countAfterMerge({ ...i, timeline: [note(4, { kind: 'merged' }), note(5)] })).toBe(1);
  expect(saidEarlier(i, new County().pages.extend(i, {}))).toBe(true);
});

it('begins a thread of two lists where neither has a gap', () => {
  const lists = { timeline: [note(1, { at: '20' }), note(2, { at: '40' })], thread: ['10', '30'].map((at) => ({ event: at, kind: 'note' as const, at, body: {}, merged: 'y' })) };
  const shown = (timeline: number): string[] => threadSoFar({ ...lists, lacks: { timeline, thread: 0 } }, 'me', names).map((w) => w.at);
  expect(shown(1)).toEqual(['20', '30', '40']);
  expect(shown(0)).toEqual(['10', '20', '30', '40']);
});
