/** The station has no such file. */
export class Missing extends Error {}

/** Turns a link into a stylesheet where it stands: its place decides which rules win. */
function apply(link: HTMLLinkElement): Promise<unknown> {
  return new Promise((done) => Object.assign(link, { onload: done, onerror: done, rel: 'stylesheet' }));
}

/**
 * Fetches into the browser's cache the files that the build has listed in the page as <link rel="…">, and rejects if one
 * does not arrive. Call it before import(): Chrome remembers a failed import until the page is loaded again.
 */
export async function fetchAhead(rel: 'later' | 'english'): Promise<void> {
  const links = [...document.querySelectorAll<HTMLLinkElement>(`link[rel=${rel}]`)];
  await Promise.all(
    links.map(async ({ href }) => {
      const answer = await fetch(href);
      if (!answer.ok) throw answer.status === 404 ? new Missing(href) : new Error(href);
      await answer.blob();
    }),
  );
  await Promise.all(links.filter(({ href }) => href.endsWith('.css')).map(apply));
}
