// Left alone, the bundler makes a file for each set of pages that share code: fifty for one page, six at a time on a slow line.

/** The pages whose first view comes in a few files. The others load some code that they do not need. */
const light = ['report', 'patrol', 'kiosk'];

/** A module and all that it imports, with or without what it loads later. */
function reachedFrom(entry, graph, withLater) {
  const found = new Set([entry]);
  for (const id of found) {
    const { importedIds, dynamicallyImportedIds } = graph.getModuleInfo(id);
    for (const next of [...importedIds, ...(withLater ? dynamicallyImportedIds : [])]) found.add(next);
  }
  return found;
}

/** The bundler's group that names a module's chunk after the light pages that begin with it. entries: HTML files by name. */
export function firstViews(entries) {
  let reached;
  function name(id, graph) {
    reached ??= Object.entries(entries).map(([page, file]) => ({ page, first: reachedFrom(file, graph, false), all: reachedFrom(file, graph, true) }));
    // What one page alone uses stays in that page's own file.
    if (reached.filter(({ all }) => all.has(id)).length < 2) return null;
    const pages = light.filter((page) => reached.find((r) => r.page === page).first.has(id));
    return pages.join('-') || null;
  }
  return { name, includeDependenciesRecursively: false };
}
