import 'fake-indexeddb/auto';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { RaiseBody, Submitted } from '../api/api';
import { Problem, Unreachable } from '../api/client';
import { draftOf } from './draft.svelte';
import { enclosing, eventOf, incidentOf, photoPlaceholder } from './item';
import { Outbox, unkeptAfter } from './outbox.svelte';
import { readJSON, tab, writeJSON } from '../browser/storage';

const taken = (over: Partial<Submitted> = {}): Submitted => ({
  incident: 'i1',
  event: 'e1',
  kept: { here: true, near: 0, recorded: false },
  sent: 2,
  again: false,
  ...over,
});

let name = '';
let n = 0;
beforeEach(() => {
  name = `outbox-${n++}`;
});

function outbox(post: (path: string, body: unknown) => Promise<unknown>, person = 'li'): Outbox {
  return new Outbox(
    () => person,
    { post: post as <T>(path: string, body: unknown) => Promise<T> },
    name,
  );
}

const raise = { category: 'fire', place: { grid: 'xz' } };

describe('outbox', () => {
  it('writes to disk first, sends the id of the item, and records what the station answered', async () => {
    const post = vi.fn(async () => taken());
    const box = outbox(post);
    const item = await box.put('c1', '/v1/alerts', raise);
    await vi.waitFor(() => expect(item.state).toBe('taken'));
    expect(post).toHaveBeenCalledWith('/v1/alerts', { ...raise, id: 'c1' });
    expect(item.durable).toBe(true);
    expect(item.incident).toBe('i1');
    expect(item.kept).toEqual({ here: true, near: 0, recorded: false });
  });

  it('takes back what a station may have only after it has named the event, also after a reload', async () => {
    const path = '/v1/incidents/i1/events';
    const before = outbox(() => Promise.reject(new Unreachable('')));
    const outcome = await before.put('c1', path, { kind: 'feedback', words: '', done: 'agreed' });
    await vi.waitFor(() => expect(outcome.left).toBe(true));
    await before.put('c2', path, { kind: 'taken_back', event: eventOf('c1') });
    const post = vi.fn(async (_: string, body: unknown) => taken({ event: `event-${(body as { id: string }).id}` }));
    await outbox(post).restore();
    await vi.waitFor(() => expect(post).toHaveBeenLastCalledWith(path, { id: 'c2', kind: 'taken_back', event: 'event-c1' }));
    expect(post).toHaveBeenCalledTimes(2);
  });

  it('sends what is held once the page is hidden, unless it was dropped, and holds up nothing else', async () => {
    const ids: string[] = [];
    const box = outbox(async (_, body) => (ids.push((body as { id: string }).id), taken()));
    const written = ['kept', 'dropped'].map((id) => box.put(id, '/v1/incidents/i1/events', { kind: 'feedback', words: '', done: 'agreed' }));
    box.hold([...box.items], 60_000);
    await Promise.all([...written, box.put('help', '/v1/incidents/i1/events', { kind: 'support_requested' })]);
    await vi.waitFor(() => expect(ids).toEqual(['help']));
    box.drop('dropped');
    document.dispatchEvent(new Event('visibilitychange'));
    await box.drained();
    expect(ids).toEqual(['help', 'kept']);
  });

  it.each([{ near: 0 }, { near: 1, texts_here_only: true }])('asks the next station about a report that one station had, until it has spread: %o', async (copies) => {
    const alone = { here: true, recorded: false, ...copies };
    const box = outbox(async () => taken({ kept: alone }));
    const item = await box.put('c1', '/v1/alerts', raise);
    await vi.waitFor(() => expect(item.state).toBe('taken'));
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    let recorded = false;
    const ask = vi.fn(async () => ({ here: true, near: 0, recorded }));
    await box.askKept(ask);
    expect(item.kept).toEqual(alone);
    recorded = true;
    await vi.advanceTimersByTimeAsync(10 * unkeptAfter);
    expect([item.kept, ask.mock.calls]).toEqual([{ here: true, near: 0, recorded: true }, [['e1'], ['e1']]]);
  });

  it('sends an alert again without the detail that an older station refuses, and only then', async () => {
    const post = vi.fn(async (_: string, body: unknown) => {
      const { place, note, category } = body as RaiseBody;
      const where = place?.radius ? 'body.place.radius' : note ? 'body.note' : category === 'ufo' ? 'body.category' : '';
      if (where) throw new Problem(422, { code: 'invalid', where });
      return taken();
    });
    const box = outbox(post);
    const vague = await box.put('c1', '/v1/alerts', { category: 'fire', source: 'resident', place: { lon: 116, lat: 39, radius: 35_000, words: '村东' } });
    await vi.waitFor(() => expect(vague.state).toBe('taken'));
    expect(post).toHaveBeenLastCalledWith('/v1/alerts', { id: 'c1', category: 'fire', source: 'resident', place: { words: '村东' } });
    expect(vague.dropped).toEqual({ position: true });
    for (const body of [{ category: 'ufo' }, { category: 'fire', note: 'short, and still refused' }]) {
      const item = await box.put(body.category, '/v1/alerts', body);
      await vi.waitFor(() => expect([item.state, item.tries]).toEqual(['refused', 1]));
    }
  });

  it('lets an alert pass an action that has to wait, and a photo that is still uploading', async () => {
    const post = async <T>(path: string): Promise<T> => (path.includes('/busy/') ? Promise.reject(new Problem(429, {})) : (taken() as T));
    const photo = vi.fn(() => new Promise<string>(() => undefined));
    const [behindAction, behindPhoto] = [new Outbox(() => 'li', { post }, name), new Outbox(() => 'li', { post, photo }, `${name}-photo`)];
    await behindAction.put('a1', '/v1/incidents/busy/events', { kind: 'note', words: '路灯' });
    const picture = new Blob(['x']);
    await behindPhoto.put('a2', '/v1/incidents/i1/events', enclosing(picture, undefined), picture);
    await vi.waitFor(() => expect(photo).toHaveBeenCalled());
    for (const box of [behindAction, behindPhoto]) {
      const alert = await box.put('c1', '/v1/alerts', raise);
      await vi.waitFor(() => expect(alert.state).toBe('taken'));
    }
  });

  it.each(['is taken', 'fails'])('sends an alert right after the action on its way that %s, before the other actions', async (end) => {
    const paths: string[] = [];
    let answer = (): void => undefined;
    const box = outbox(async (path) => {
      if (paths.push(path) > 1) return taken();
      await new Promise<void>((resolve) => (answer = resolve));
      if (end === 'fails') throw new Problem(503, {});
      return taken();
    });
    for (const id of ['first', 'second']) box.items.push({ id, person: 'li', path: `/${id}`, body: { kind: 'note' }, made: 0, state: 'saved', durable: true, tries: 0 });
    const flushed = box.flush();
    await box.put('c1', '/v1/alerts', raise);
    answer();
    await flushed;
    expect(paths.slice(0, 2)).toEqual(['/first', '/v1/alerts']);
    expect(box.items.map((i) => i.state)).toEqual(['taken', 'taken', 'taken']);
  });

  it("keeps a form's input only until the record has accepted it", async () => {
    const held = (): string[] => readJSON<{ item: string }[]>(tab, 'hive.drafts.sent', []).map((s) => s.item);
    writeJSON(tab, 'hive.drafts.sent', ['a', 'b', 'of an earlier page'].map((item) => ({ item, name: item, value: { words: '不是同一人' } })));
    const box = outbox(async (_, body) => taken({ event: (body as { id: string }).id }));
    const items = [await box.put('a', '/x', { kind: 'note' }), await box.put('b', '/x', { kind: 'note' })];
    await vi.waitFor(() => expect(items.map((i) => i.state)).toEqual(['taken', 'taken']));
    await box.restore();
    expect(held()).toEqual(['a', 'b']);
    box.kept('a', { here: true, near: 1, recorded: true });
    box.kept('b', { here: true, near: 1, recorded: true, refused: 'conflict' });
    expect(held()).toEqual(['b']);
  });

  it('keeps trying a refused silent alert, holds up nothing for it, and leaves it out of the form', async () => {
    writeJSON(tab, 'hive.drafts.sent', [{ item: 's1', name: 'form', value: { silent: true } }]);
    const box = outbox(async (_, body) => ((body as RaiseBody).silent ? Promise.reject(new Problem(403, { code: 'forbidden' })) : taken()));
    const silent = await box.put('s1', '/v1/alerts', { ...raise, silent: true });
    const next = await box.put('c1', '/v1/alerts', raise);
    await vi.waitFor(() => expect(next.state).toBe('taken'));
    expect([silent.state, silent.tries, draftOf('form')]).toEqual(['saved', 1, undefined]);
    const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + unkeptAfter);
    await box.flush();
    now.mockRestore();
    await vi.waitFor(() => expect(silent.tries).toBe(2));

    const after = outbox(async () => taken());
    await after.restore();
    await vi.waitFor(() => expect(after.items.find((i) => i.id === 's1')?.state).toBe('taken'));
  });

  it('sends a silent alert whose category is gone as a call for the police, and no other alert', async () => {
    const box = outbox(async (_, body) => ((body as RaiseBody).category === 'panic' ? taken() : Promise.reject(new Problem(422, { code: 'unknown_category' }))));
    const silent = await box.put('s1', '/v1/alerts', { category: 'gone', silent: true, note: '后院' });
    const loud = await box.put('c1', '/v1/alerts', { category: 'gone' });
    await vi.waitFor(() => expect([silent.state, loud.state]).toEqual(['taken', 'refused']));
    expect(silent.body).toEqual({ id: 's1', category: 'panic', silent: true, note: '后院' });
  });

  it('keeps unsent items over a reload and sends them with the same id', async () => {
    const cut = outbox(async () => Promise.reject(new Unreachable('cut off')));
    const item = await cut.put('c1', '/v1/alerts', raise);
    await vi.waitFor(() => expect(item.tries).toBe(1));
    expect(item.state).toBe('saved');

    const post = vi.fn(async () => taken());
    const after = outbox(post);
    await after.restore();
    await vi.waitFor(() => expect(after.items[0]?.state).toBe('taken'));
    expect(post).toHaveBeenCalledWith('/v1/alerts', { ...raise, id: 'c1' });

    const later = outbox(post);
    await vi.waitFor(async () => {
      later.items = [];
      await later.restore();
      expect(later.items).toHaveLength(0);
    });
  });

  it('ignores the items of another person', async () => {
    const cut = outbox(async () => Promise.reject(new Unreachable('cut off')), 'li');
    await cut.put('c1', '/v1/alerts', raise);
    const post = vi.fn(async () => taken());
    const other = outbox(post, 'wang');
    await other.restore();
    expect(other.items).toHaveLength(0);
    expect(post).not.toHaveBeenCalled();
  });

  it('sends in order, and stops at an item that reaches no station', async () => {
    const sent: string[] = [];
    let up = false;
    const box = outbox(async (path) => {
      if (!up) throw new Unreachable('cut off');
      sent.push(path);
      return taken();
    });
    await box.put('c1', '/first', raise);
    await box.put('c2', '/second', raise);
    up = true;
    await vi.waitFor(async () => {
      await box.flush();
      expect(sent).toEqual(['/first', '/second']);
    });
  });

  it('records a refusal with the decision that won, and continues with the next item', async () => {
    const lost = { event: 'e0', kind: 'assigned' as const, by: 'chen', at: '2026-01-01T00:00:00.000Z' };
    const box = outbox(async (path) => {
      if (path === '/no') throw new Problem(409, { title: 'stale', code: 'stale', lost });
      return taken();
    });
    const no = await box.put('c1', '/no', { kind: 'assigned', person: 'li' });
    const yes = await box.put('c2', '/yes', { kind: 'note', words: 'x' });
    await vi.waitFor(() => expect(yes.state).toBe('taken'));
    expect(no.state).toBe('refused');
    expect(no.problem?.lost?.by).toBe('chen');
  });

  it.each([401, 429, 503])('retries after status %d', async (status) => {
    const box = outbox(async () => Promise.reject(new Problem(status, {})));
    const item = await box.put('c1', '/v1/alerts', raise);
    await vi.waitFor(async () => {
      await box.flush();
      expect(item.tries).toBeGreaterThan(1);
    });
    expect(item.state).toBe('saved');
  });

  it('answers an alarm while the actions of another incident wait for the password, and keeps those in order', async () => {
    let signedIn = false;
    const sent: string[] = [];
    const box = outbox(async (path, body) => {
      if (path === '/lamp' && !signedIn) throw new Problem(401, {});
      sent.push((body as { id: string }).id);
      return taken();
    });
    for (const [id, path] of [['c1', '/lamp'], ['c2', '/lamp'], ['c3', '/fire']] as const) await box.put(id, path, { kind: 'note', words: id });
    await vi.waitFor(() => expect(sent).toEqual(['c3']));
    signedIn = true;
    await box.flush();
    await vi.waitFor(() => expect(sent).toEqual(['c3', 'c1', 'c2']));
  });

  it('accepts a frame that arrives before the response to its request', async () => {
    const box = outbox(async () => {
      box.kept('e1', { here: true, near: 4, recorded: true, index: 7 });
      return taken({ kept: { here: true, near: 0, recorded: false } });
    });
    const item = await box.put('c1', '/v1/alerts', raise);
    await vi.waitFor(() => expect(item.state).toBe('taken'));
    expect(item.kept).toEqual({ here: true, near: 4, recorded: true, index: 7 });
  });

  it('accepts a refusal that arrives before the response to its request', async () => {
    const box = outbox(async () => {
      box.refused('e1', { detail: 'another came first' });
      return taken();
    });
    const item = await box.put('c1', '/v1/incidents/i1/events', raise);
    await vi.waitFor(() => expect(item.state).toBe('refused'));
    expect(item.problem?.detail).toBe('another came first');
  });

  it('sends an item again that a station accepted but did not store: the station may have failed', async () => {
    const post = vi.fn(async () => taken({ kept: { here: post.mock.calls.length > 1, near: 0, recorded: false } }));
    const box = outbox(post);
    const item = await box.put('c1', '/v1/alerts', raise);
    await vi.waitFor(() => expect(item.state).toBe('taken'));
    await box.flush();
    expect(post).toHaveBeenCalledTimes(1);
    const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + unkeptAfter);
    await box.flush();
    await box.flush();
    now.mockRestore();
    expect(post).toHaveBeenCalledTimes(2);
    expect(item.kept?.here).toBe(true);
  });

  it('learns from frames where an event is stored, and that it was refused', async () => {
    const box = outbox(async () => taken({ kept: { here: false, near: 0, recorded: false } }));
    const item = await box.put('c1', '/v1/alerts', raise);
    await vi.waitFor(() => expect(item.state).toBe('taken'));
    box.kept('e1', { here: true, near: 3, recorded: true, index: 7 });
    expect(item.kept).toEqual({ here: true, near: 3, recorded: true, index: 7 });
    box.refused('e1', { detail: 'ended' });
    expect(item.state).toBe('refused');
  });

  it('keeps an unsent photo over a reload, uploads it first, and sends items without photos before it', async () => {
    const clue = { kind: 'clue' as const, seen: true, place: { grid: 'xz' }, seen_at: '2026-05-01T08:00:00Z', photo: photoPlaceholder };
    const cut = new Outbox(() => 'li', { post: async () => Promise.reject(new Unreachable('cut off')), photo: async () => Promise.reject(new Unreachable('cut off')) }, name);
    await cut.put('c1', '/v1/incidents/i1/events', clue, new Blob(['a three-wheeler'], { type: 'image/jpeg' }));
    await cut.put('c2', '/v1/incidents/i1/events', { kind: 'accepted' });

    const order: string[] = [];
    const post = vi.fn(async (_: string, body: unknown) => {
      order.push((body as { id: string }).id);
      return taken();
    });
    const photo = vi.fn(async () => {
      order.push('photo');
      return 'ab12';
    });
    const after = new Outbox(() => 'li', { post: post as <T>(path: string, body: unknown) => Promise<T>, photo }, name);
    await after.restore();
    await vi.waitFor(() => expect(after.items.every((i) => i.state === 'taken')).toBe(true));
    expect(order).toEqual(['c2', 'photo', 'c1']);
    expect(post).toHaveBeenCalledWith('/v1/incidents/i1/events', { ...clue, id: 'c1', photo: 'ab12' });
  });

  it('sends an alert at once and its photo to the incident afterwards, also when the page was closed between', async () => {
    const photo = new Blob(['a lamp'], { type: 'image/jpeg' });
    const cut = new Outbox(() => 'li', { post: async () => Promise.reject(new Unreachable('cut off')), photo: async () => Promise.reject(new Unreachable('cut off')) }, name);
    await cut.put('a1', '/v1/alerts', raise);
    await cut.put('n1', `/v1/incidents/${incidentOf('a1')}/events`, enclosing(photo, undefined), photo);

    const paths: string[] = [];
    const post = async (path: string): Promise<Submitted> => {
      paths.push(path);
      return taken();
    };
    // The photo cannot be uploaded yet: the alert goes all the same, and the page is closed again.
    const slow = new Outbox(() => 'li', { post: post as <T>(path: string) => Promise<T>, photo: async () => Promise.reject(new Unreachable('slow')) }, name);
    await slow.restore();
    await vi.waitFor(() => expect(slow.items.find((i) => i.id === 'n1')?.tries).toBe(1));
    expect(paths).toEqual(['/v1/alerts']);

    const after = new Outbox(() => 'li', { post: post as <T>(path: string) => Promise<T>, photo: async () => 'ab12' }, name);
    await after.restore();
    await vi.waitFor(() => expect(after.items.every((i) => i.state === 'taken')).toBe(true));
    expect(paths).toEqual(['/v1/alerts', '/v1/incidents/i1/events']);
    expect(after.items[0]?.body).toEqual({ kind: 'note', id: 'n1', photo: 'ab12' });
  });

  it('names the incident of an earlier alert in a later one, over a reload between the two', async () => {
    const bodies: unknown[] = [];
    const once = outbox(async (_, body) => (bodies.push(body) > 1 ? Promise.reject(new Unreachable('cut off')) : taken()));
    await Promise.all([once.put('a1', '/v1/alerts', raise), once.put('a2', '/v1/alerts', { ...raise, of: incidentOf('a1') })]);
    await vi.waitFor(() => expect(once.items[1]?.tries).toBeGreaterThan(0));

    const post = vi.fn(async () => taken());
    await outbox(post).restore();
    await vi.waitFor(() => expect(post.mock.calls).toEqual([['/v1/alerts', { ...raise, id: 'a2', of: 'i1' }]]));
  });

  it('sends the later alert alone if the earlier one was refused', async () => {
    const post = vi.fn(async () => taken()).mockRejectedValueOnce(new Problem(422, { code: 'invalid' }));
    const box = outbox(post);
    await Promise.all([box.put('a1', '/v1/alerts', raise), box.put('a2', '/v1/alerts', { ...raise, of: incidentOf('a1') })]);
    await vi.waitFor(() => expect(box.items.map((i) => i.state)).toEqual(['refused', 'taken']));
    expect(post).toHaveBeenLastCalledWith('/v1/alerts', { ...raise, id: 'a2' });
  });

  it('does not keep the photo of an alert that was refused', async () => {
    const box = outbox(async () => Promise.reject(new Problem(422, { code: 'invalid' })));
    const photo = new Blob(['x']);
    await Promise.all([box.put('a1', '/v1/alerts', raise), box.put('n1', `/v1/incidents/${incidentOf('a1')}/events`, enclosing(photo, undefined), photo)]);
    await vi.waitFor(() => expect(box.items.map((i) => i.state)).toEqual(['refused', 'refused']));
  });

  it('sends an item without the photo that a station refused, and records why', async () => {
    const post = vi.fn(async () => taken());
    const box = new Outbox(
      () => 'li',
      { post: post as unknown as <T>(path: string, body: unknown) => Promise<T>, photo: async () => Promise.reject(new Problem(507, { code: 'no_room' })) },
      name,
    );
    const item = await box.put(
      'c1',
      '/v1/incidents/i1/events',
      { kind: 'feedback', words: 'x', evidence: [{ kind: 'words', words: 'x' }, { kind: 'photo', sha256: photoPlaceholder }] },
      new Blob(['x']),
    );
    await vi.waitFor(() => expect(item.state).toBe('taken'));
    expect(post).toHaveBeenCalledWith('/v1/incidents/i1/events', { kind: 'feedback', id: 'c1', words: 'x', evidence: [{ kind: 'words', words: 'x' }] });
    expect(item.photoLost?.code).toBe('no_room');
  });
});
