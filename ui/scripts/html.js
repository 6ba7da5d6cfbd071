// Completes each page's HTML, so that it shows the emergency numbers without waiting for any other file.
import { readFileSync } from 'node:fs';

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');

/** A chunk and all that it imports, each after its imports. importsOf gives those to follow. */
function withImports(chunk, bundle, importsOf, seen = new Set()) {
  if (seen.has(chunk)) return [];
  seen.add(chunk);
  return [...importsOf(chunk).flatMap((file) => withImports(bundle[file], bundle, importsOf, seen)), chunk];
}

/**
 * Links to a page's stylesheets, and to what it loads after its first view. The browser ignores the latter; the page and the
 * service worker read them. Where two rules weigh the same the later link wins, so a component's follow those of its parts.
 */
function linksOf(entry, bundle) {
  const first = withImports(entry, bundle, (chunk) => chunk.imports);
  const all = withImports(entry, bundle, (chunk) => [...chunk.imports, ...chunk.dynamicImports]);
  const basic = first.find((chunk) => chunk.moduleIds.some((id) => id.endsWith('/styles/base.css')));
  return [...new Set([basic, ...all])].flatMap((chunk) => {
    const styles = [...chunk.viteMetadata.importedCss];
    if (first.includes(chunk)) return styles.map((file) => `<link rel="stylesheet" href="/${file}">`);
    const rel = chunk.facadeModuleId?.endsWith('/src/words/en.ts') ? 'english' : 'later';
    return [chunk.fileName, ...styles].map((file) => `<link rel="${rel}" href="/${file}">`);
  });
}

/** In the head, a stylesheet or script that never arrives would keep the page white. The program still waits for them. */
function complete(html, { chunk, bundle }) {
  const tooOld = Object.values(bundle).find((file) => file.names?.includes('too-old.js'));
  return html
    .replace(/<link rel="stylesheet"[^>]*>/g, '')
    .replace('<script type="module"', (program) => `<script defer src="/${tooOld.fileName}"></script>\n${program}`)
    .replace('<body>', () => `<body>\n${read('standby.html')}<script src="/theme.js"></script>`)
    .replace('</body>', () => `${linksOf(chunk, bundle).join('\n')}\n</body>`)
    .replace(/^\s+/gm, '');
}

export function completePages() {
  return {
    name: 'complete-pages',
    apply: 'build',
    buildStart() {
      this.emitFile({ type: 'asset', name: 'too-old.js', source: read('too-old.js') });
    },
    transformIndexHtml: { order: 'post', handler: complete },
  };
}
