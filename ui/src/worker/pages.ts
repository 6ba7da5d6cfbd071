// How the browser caches pages, with the files that each needs. A page's copy is renewed with every good response,
// after its files are cached: a copy is always complete, and files of an older version are deleted with the first visit
// to a newer one.
import { offlinePages } from '../lib/browser/pages.gen';

/** One cache for all versions, because its entries are renewed one by one. */
export const cacheName = 'hive-pages';

/** How long a station may take to answer before the cached copy is shown, in ms. */
export const pageTimeout = 4_000;

/** The paths that a page, stylesheet or script loads from its station, including a script's dynamic imports. */
export function dependenciesOf(text: string): string[] {
  const found = [...text.matchAll(/(?:src|href)="(\/[^"]+\.\w+)"|url\(["']?(\/assets\/[^"')]+)|\bimport\(["'`]\.(\/[\w-]+\.js)/g)];
  return [...new Set(found.map((m) => m[1] ?? m[2] ?? `/assets${m[3]}`))];
}

const hasDependencies = (path: string): boolean => /\.(css|js)$/.test(path);

type Get = (path: string) => Promise<Response>;

/** Caches a page with all its files. Throws if one of them cannot be fetched. */
export async function cachePage(cache: Cache, get: Get, path: string, answer: Response): Promise<void> {
  const needs = await fetchMissing(cache, get, dependenciesOf(await answer.clone().text()));
  await cache.put(path, answer);
  await sweep(cache, needs);
}

/** Fetches missing files and their dependencies. */
async function fetchMissing(cache: Cache, get: Get, paths: string[]): Promise<string[]> {
  const all = [...paths];
  for (const path of paths) {
    let file = await cache.match(path);
    // Names under /assets contain a hash of the content; other files may have changed.
    if (!file || !isHashed(path)) {
      const fresh = await get(path);
      if (!fresh.ok) throw new Error(`${path}: ${fresh.status}`);
      file = fresh.clone();
      await cache.put(path, fresh);
    }
    if (hasDependencies(path)) all.push(...(await fetchMissing(cache, get, dependenciesOf(await file.text()))));
  }
  return all;
}

/** Deletes files that no cached page needs. */
async function sweep(cache: Cache, fresh: string[]): Promise<void> {
  const wanted = new Set([...offlinePages, ...fresh]);
  for (const page of offlinePages) {
    const text = await (await cache.match(page))?.text();
    for (const path of dependenciesOf(text ?? '')) {
      wanted.add(path);
      if (hasDependencies(path)) for (const p of dependenciesOf((await (await cache.match(path))?.text()) ?? '')) wanted.add(p);
    }
  }
  for (const request of await cache.keys()) {
    if (!wanted.has(new URL(request.url).pathname)) await cache.delete(request);
  }
}

const isHashed = (path: string): boolean => path.startsWith('/assets/');

/** Whether the cached copy is used first: the file cannot have changed, or the page is not drawn before it is loaded. */
export const copyFirst = (path: string): boolean => isHashed(path) || path === '/theme.js';
