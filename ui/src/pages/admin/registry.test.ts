import { describe, expect, it, vi } from 'vitest';
import type { Member, StationInfo } from '../../lib/api/api';
import { Problem, type Client } from '../../lib/api/client';
import { byHome, Registry, rowWords } from './registry.svelte';

const member = (id: string, name: string, home: string, phone = ''): Member => ({ id, name, home, phone, roles: ['volunteer'] });
const people = [member('1', '徐芳', 'b', '13800000002'), member('2', '李静', 'a'), member('3', '徐海', 'a')];

describe('the list of people', () => {
  it('counts all people of a station, even if it shows only the first', () => {
    const homes = [{ home: 'b', people: 1 }, { home: 'a', people: 7 }, { home: 'c', people: 3 }];
    expect(byHome({ people, homes })).toEqual([{ home: 'b', members: [people[0]], size: 1 }, { home: 'a', members: people.slice(1), size: 7 }]);
  });

  it('begins with the station of the best match, and tells namesakes apart', () => {
    const found = [member('1', '王强', 'b', '13800000001'), member('2', '王强', 'b', '13800000002'), member('3', '王强伟', 'a'), member('4', '王强磊', 'b')];
    const groups = byHome({ people: found, homes: [{ home: 'a', people: 1 }, { home: 'b', people: 3 }] });
    expect(groups.map((g) => g.members.map((m) => rowWords(m, g.members)))).toEqual([['志愿者 · 尾号0001', '志愿者 · 尾号0002', '志愿者'], ['志愿者']]);
  });

  it('shows the answer to the last search, and keeps the open person', async () => {
    const answers: ((found: unknown) => void)[] = [];
    const registry = new Registry({ get: () => new Promise((resolve) => answers.push(resolve)) } as unknown as Client);
    registry.found = { people, homes: [] };
    registry.choose('2');
    const both = [registry.search('徐', ''), registry.search('徐海', '')];
    answers[1]?.({ people: [people[2]], homes: [] });
    answers[0]?.({ people: [people[0], people[2]], homes: [] });
    await Promise.all(both);
    expect([registry.found.people, registry.chosen]).toEqual([[people[2]], people[1]]);
  });
});

describe('a home', () => {
  it('has its township if another has its name, and is never blank', () => {
    const registry = new Registry({} as Client);
    registry.stations = [['a', '王庄', '青河镇'], ['b', '王庄', '白塔乡'], ['c', '东村', '白塔乡']].map(([id, name, township]) => ({ id, name, township }) as StationInfo);
    expect(['a', 'b', 'c', 'gone'].map((id) => registry.stationName(id))).toEqual(['王庄（青河镇）', '王庄（白塔乡）', '东村', '已删除的村庄站点']);
  });

  it('that was removed needs replacing for those who have not left', async () => {
    const registry = new Registry({ get: async () => ({ people: [{ ...member('4', '王东', 'b'), ended: true }, people[0]] }) } as unknown as Client);
    registry.stations = [{ id: 'a', name: '东村' } as StationInfo];
    registry.homes = [{ home: 'a', people: 2 }, { home: 'c', people: 1, ended: 1 }, { home: 'b', people: 2, ended: 1 }];
    await registry.chooseWithoutHome();
    expect([registry.withoutHome, registry.chosen?.name]).toEqual([1, '徐芳']);
  });
});

describe('a change', () => {
  const client = (change: () => Promise<unknown>): Client => ({ change, get: async () => ({ people, homes: [] }) }) as unknown as Client;

  it('on an outdated form names its version, and loads the people again', async () => {
    const send = vi.fn(async () => Promise.reject(new Problem(409, { code: 'person_changed' })));
    const get = async (): Promise<unknown> => ({ people, homes: [], stations: [], skills: [], outlines: [], grids: [] });
    const registry = new Registry({ change: send, get } as unknown as Client);
    expect(await registry.change('1', { name: '徐方' }, 'v1')).toBeUndefined();
    expect(send).toHaveBeenCalledWith('/v1/people/1', expect.objectContaining({ version: 'v1' }));
    expect([registry.outcome.state, registry.found.people]).toEqual(['refused', people]);
  });

  it('blocked by older stations lists them, and can be repeated without them', async () => {
    const bodies: unknown[] = [];
    const send = vi.fn(async (_path: string, body: unknown) => {
      bodies.push(body);
      if (bodies.length === 1) throw new Problem(409, { code: 'older_stations', known: ['c'] });
      return { person: '1', kept: { here: true, near: 0, recorded: true } };
    });
    const registry = new Registry(client(send as unknown as () => Promise<unknown>));
    expect(await registry.change('1', { name: '徐芳' })).toBeUndefined();
    expect(registry.outcome).toEqual({ state: 'older', stations: ['c'] });
    await registry.passOver(['c']);
    expect(bodies[1]).toEqual({ ...(bodies[0] as object), pass_over: ['c'] }); // the same change, sent again
    await vi.waitFor(() => expect(registry.outcome.state).toBe('done'));
  });
});
