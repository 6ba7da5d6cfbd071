// The service worker: opens a station's pages from the cache while the station is down or slow. It never caches /v1, so
// that no data about incidents is outdated.
import { offlinePages } from '../lib/browser/pages.gen';
import { copyFirst, cachePage, pageTimeout, cacheName } from './pages';

interface Extended extends Event {
  waitUntil(p: Promise<unknown>): void;
}
interface Fetched extends Extended {
  readonly request: Request;
  respondWith(r: Promise<Response>): void;
}
const worker = self as unknown as {
  addEventListener(type: string, listen: (e: never) => void): void;
  skipWaiting(): Promise<void>;
  clients: { claim(): Promise<void> };
};

const get = (path: string): Promise<Response> => fetch(path, { credentials: 'omit' });

/** Pages are cached one at a time: concurrent runs would delete each other's files. */
let last: Promise<unknown> = Promise.resolve();
function keepInTurn(path: string, answer: Response): Promise<void> {
  const turn = last.then(async () => cachePage(await caches.open(cacheName), get, path, answer));
  last = turn.catch(() => undefined);
  return turn;
}

/** A page whose files cannot all be fetched is cached at the next visit. */
async function fetchAndKeep(path: string): Promise<void> {
  const answer = await fetch(path, { cache: 'no-cache', credentials: 'omit' });
  if (answer.ok) await keepInTurn(path, answer);
}

async function open(e: Fetched, path: string): Promise<Response> {
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), pageTimeout);
  try {
    const answer = await fetch(path, { cache: 'no-cache', credentials: 'omit', signal: stop.signal });
    if (answer.ok) e.waitUntil(keepInTurn(path, answer.clone()).catch(() => undefined));
    if (answer.status < 500) return answer;
  } catch {
    // Unreachable or too slow: use the cached copy.
  } finally {
    clearTimeout(timer);
  }
  return (await (await caches.open(cacheName)).match(path)) ?? Response.error();
}

/** Uses the cached file first: a station that accepts connections but never answers would delay each file by seconds. */
async function file(request: Request, path: string): Promise<Response> {
  const kept = await (await caches.open(cacheName)).match(path);
  if (kept && copyFirst(path)) return kept;
  return fetch(request).catch((e: unknown) => {
    if (kept) return kept;
    throw e;
  });
}

worker.addEventListener('install', (e: Extended) => {
  e.waitUntil(Promise.all(offlinePages.map((p) => fetchAndKeep(p).catch(() => undefined))).then(() => worker.skipWaiting()));
});

worker.addEventListener('activate', (e: Extended) => e.waitUntil(worker.clients.claim()));

worker.addEventListener('fetch', (e: Fetched) => {
  const { method, url } = e.request;
  const { origin, pathname } = new URL(url);
  if (method !== 'GET' || origin !== self.location.origin) return;
  if (offlinePages.includes(pathname)) e.respondWith(open(e, pathname));
  else if (copyFirst(pathname) || /^\/[\w-]+\.(svg|png|json)$/.test(pathname)) e.respondWith(file(e.request, pathname));
});
