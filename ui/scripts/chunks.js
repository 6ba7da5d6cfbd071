// Left alone, the bundler makes a file for each set of pages that share code: fifty for one page, six at a time on a slow line.
// Here the first views of the two pages for phones come in a few files, and other pages load some code that they do not need.

/** A module and all that it imports, with or without what it loads later. */
function reachedFrom(entry, graph, withLater) {
  const found = new Set([entry]);
  for (const id of found) {
    const { importedIds, dynamicallyImportedIds } = graph.getModuleInfo(id);
    for (const next of [...importedIds, ...(withLater ? dynamicallyImportedIds : [])]) found.add(next);
  }
  return found;
}

/**
 * Parts of Svelte that a page should load only if it uses them. Every component seems to, since it imports Svelte's index.
 * Loading one changes nothing by itself.
 */
export const optionalSvelte = /\/svelte\/src\/(reactivity\/(?!map)|.*\/(blocks\/await|bindings\/(media|size))\.js$)/;

/** A module's chunk, or null to leave it to the bundler. Each page has the modules of its first view, and all its modules. */
function chunkOf(id, pages) {
  const { report, patrol, kiosk } = pages;
  // What one page alone uses stays in that page's own file.
  const users = Object.values(pages).filter(({ all }) => all.has(id));
  if (users.length < 2 || optionalSvelte.test(id)) return null;
  if (report.first.has(id)) return users.every((page) => page === report || page === kiosk) ? 'resident' : 'common';
  if (patrol.first.has(id)) return report.all.has(id) || kiosk.all.has(id) ? 'alarm' : 'responder';
  return null;
}

/** The bundler's group for these chunks. entries: the pages' HTML files by name. */
export function firstViews(entries) {
  let pages;
  function name(id, graph) {
    const modulesOf = (file) => ({ first: reachedFrom(file, graph, false), all: reachedFrom(file, graph, true) });
    pages ??= Object.fromEntries(Object.entries(entries).map(([page, file]) => [page, modulesOf(file)]));
    return chunkOf(id, pages);
  }
  return { name, debugName: 'first views', includeDependenciesRecursively: false };
}
