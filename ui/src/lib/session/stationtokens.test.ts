import 'fake-indexeddb/auto';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { SessionAnswer, StationInfo } from '../api/api';
import { Client } from '../api/client';
import { answer, Cards, deviceOf, newKeys, publicKey, type Card } from './cards';
import { StationDirectory } from './stationdirectory';
import { Session } from './session.svelte';

// A page in a real county: which station gets which token, and what a card signs.
const own = window.location.origin;
const post = 'https://post.example';
const village = 'https://village.example';

const station = (id: string, kind: string, url: string, more: Partial<StationInfo> = {}): StationInfo =>
  ({ id, name: id, kind, url, alive: true, self: false, cell: 'c', township: 't', seen_at: '', ...more }) as StationInfo;

const county = [station('own', 'police_post', own, { self: true }), station('village', 'village', village), station('post', 'police_post', post)];

/** The id that each station claims, and the requests sent to it. */
let says: Record<string, string>;
let sent: { url: string; token: string; body: Record<string, string> }[];

const session = (id: string): SessionAnswer =>
  ({ token: `token-${sent.length}`, person: { id, name: id, roles: ['volunteer'], home: 'village' }, station: 's', kiosk: false, expires: '2999-01-01T00:00:00Z' }) as SessionAnswer;

beforeEach(() => {
  window.sessionStorage.clear();
  window.localStorage.clear();
  says = { [own]: 'own', [village]: 'village', [post]: 'post' };
  sent = [];
  vi.stubGlobal('fetch', async (url: string, o: RequestInit) => {
    const base = new URL(url).origin;
    const headers = o.headers as Record<string, string>;
    const body = JSON.parse(String(o.body ?? '{}')) as Record<string, string>;
    sent.push({ url, token: headers['Authorization'] ?? '', body });
    const said = url.endsWith('/v1/entry') ? { station: { id: says[base] }, challenge: `for ${base}` } : session(body['login'] ?? 'xu');
    return new Response(JSON.stringify(said));
  });
});

const stations = (): StationDirectory => {
  const known = new StationDirectory();
  known.learn(own, county);
  return known;
};
const cardOf = async (id: string): Promise<Card> => ({
  id, card: `card of ${id}`, keys: await newKeys(), since: 1,
  person: { id, name: id, roles: ['volunteer'], home: 'village' },
});

describe('tokens', () => {
  it('from a password are sent to posts and centres, never to a village station', async () => {
    const s = new Session('dispatch', undefined, stations());
    await s.signInBy('li', 'secret');
    expect([s.tokenFor(own), s.tokenFor(post), s.tokenFor(village)]).toEqual([s.token, s.token, '']);
    expect(s.bases()).toEqual([own, post]);
  });

  it('from a device card are sent only to the station that issued them; the page signs in at the others', async () => {
    const s = new Session('patrol', undefined, stations());
    s.useCard(await cardOf('xu'));
    await s.ensureToken(own);
    expect(s.tokenFor(post)).toBe('');
    await s.ensureToken(village);
    expect(s.tokenFor(village)).not.toBe(s.tokenFor(own));
    expect(sent.map((r) => r.token)).toEqual(['', '', '', '']);
    expect(s.bases()).toEqual([own, village, post]); // her own village first
  });
});

it('keeps a name that a station lacks, and learns one that its card lacks', async () => {
  const [s, card, answers] = [new Session('patrol', undefined, stations()), await cardOf('xu'), fetch];
  vi.stubGlobal('fetch', async (url: string, o: RequestInit) => new Response((await (await answers(url, o)).text()).replace('"name":"xu"', '"name":""')));
  s.useCard({ ...card, person: { ...card.person, name: '' } });
  await s.ensureToken(own);
  s.welcomed(card.person);
  expect(s.person?.name).toBe('xu');
  await s.ensureToken(village);
  expect(s.person?.name).toBe('xu');
});

describe('a station with a wrong identity', () => {
  it('receives no signature that is valid at another station', async () => {
    says[village] = 'post'; // it relays the post's challenge
    const s = new Session('patrol', undefined, stations());
    s.useCard(await cardOf('xu'));
    await expect(s.ensureToken(village)).rejects.toThrow('says it is post');
    expect(sent.some((r) => 'signature' in r.body)).toBe(false);
  });

  it('cannot declare itself a police post', () => {
    const known = stations();
    known.learn(village, [station('village', 'police_post', village, { self: true })]);
    expect(known.trusted(village)).toBe(false);
  });
});

describe('an expired session', () => {
  /** Ends the session's token at the station, and returns a page's client. */
  function expire(s: Session): Client {
    const [ended, answers] = [`Bearer ${s.token}`, fetch];
    vi.stubGlobal('fetch', async (url: string, o: RequestInit) =>
      url.endsWith('/v1/people') && (o.headers as Record<string, string>)['Authorization'] === ended ? new Response('{}', { status: 401 }) : answers(url, o),
    );
    return new Client(
      () => own,
      () => s.tokenFor(own),
      (reading) => s.renewed(own, reading),
    );
  }

  it('holds readings until the password is given, and repeats each once, but no change', async () => {
    const s = new Session('admin', undefined, stations());
    await s.signInBy('li', 'secret');
    const client = expire(s);
    const readings = Promise.all([client.get('/v1/people'), client.get('/v1/people')]);
    await expect(client.post('/v1/people', {})).rejects.toThrow('401');
    expect(s.lapsed).toBe(true);
    await s.signInBy('li', 'secret');
    await readings;
    expect(sent.filter((r) => r.url.endsWith('/v1/people')).map((r) => r.token)).toEqual([`Bearer ${s.token}`]);
  });

  it('is renewed unseen by a card', async () => {
    const s = new Session('admin', undefined, stations());
    s.useCard(await cardOf('xu'));
    await s.ensureToken(own);
    await expire(s).get('/v1/people');
    await expire(s).post('/v1/people', {});
    expect(s.lapsed).toBe(false);
  });

  it('tries its readings again when an alarm comes, and goes on holding those that still need the password', async () => {
    const s = new Session('dispatch', undefined, stations());
    await s.signInBy('li', 'secret');
    const reading = expire(s).get('/v1/people');
    await vi.waitUntil(() => s.lapsed);
    s.resume();
    expect(s.lapsed).toBe(false);
    await vi.waitUntil(() => s.lapsed);
    await s.signInBy('li', 'secret');
    await reading;
  });

  it('keeps a desk’s token when one post refuses the connection, and says so', async () => {
    const s = new Session('dispatch', undefined, stations());
    await s.signInBy('li', 'secret');
    s.linkRefused(own);
    expect([s.refused, s.tokenFor(own)]).toEqual(['signed_out', s.token]);
  });
});

describe('a device card', () => {
  it('signs challenges as stations verify them, with a key that cannot be exported', async () => {
    const keys = await newKeys();
    const signature = Uint8Array.from(atob(await answer(keys, 'village', 'abc')), (c) => c.charCodeAt(0));
    expect(signature.length).toBe(64);
    const said = new TextEncoder().encode('hivemesh sign-in\0village\0abc');
    expect(await crypto.subtle.verify({ name: 'ECDSA', hash: 'SHA-256' }, keys.publicKey, signature, said)).toBe(true);
    await expect(crypto.subtle.exportKey('pkcs8', keys.privateKey)).rejects.toThrow();
    expect(await deviceOf(keys)).toMatch(/^[\w-]{16}$/);
  });

  it('is requested again with the same key after a lost response', async () => {
    const cards = new Cards('again');
    const first = await publicKey(await cards.keysFor('ABC'));
    expect(await publicKey(await cards.keysFor('ABC'))).toBe(first);
    expect(await publicKey(await cards.keysFor('DEF'))).not.toBe(first);
  });
});
