// Completes each page's HTML, so that it shows the emergency numbers without waiting for any other file.
import { readFileSync } from 'node:fs';

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');

/** A chunk and all that it imports. through gives the imports to follow. */
function withImports(entry, bundle, through) {
  const found = new Set([entry]);
  for (const chunk of found) for (const file of through(chunk)) found.add(bundle[file]);
  return [...found];
}

const isEnglish = (chunk) => chunk.facadeModuleId?.endsWith('/src/words/en.ts');
const filesOf = (chunk) => [chunk.fileName, ...chunk.viteMetadata.importedCss];

/** Links to what a page loads after its first view. The browser ignores them; the page and the service worker read them. */
function linksAfter(entry, bundle) {
  const first = withImports(entry, bundle, (chunk) => chunk.imports);
  const later = withImports(entry, bundle, (chunk) => [...chunk.imports, ...chunk.dynamicImports]).filter((chunk) => !first.includes(chunk));
  return later.flatMap((chunk) => filesOf(chunk).map((file) => `<link rel="${isEnglish(chunk) ? 'english' : 'later'}" href="/${file}">`));
}

function complete(html, { chunk, bundle }) {
  // In the head, a stylesheet or script that never arrives would keep the page white. The program still waits for them.
  const stylesheet = /<link rel="stylesheet"[^>]*>/g;
  const [base, ...others] = html.match(stylesheet);
  // A later view's rules override the basic ones, and give way to those of the page around it.
  const links = [base, ...linksAfter(chunk, bundle), ...others];
  const tooOld = Object.values(bundle).find((file) => file.names?.includes('too-old.js'));
  return html
    .replace(stylesheet, '')
    .replace('<script type="module"', (program) => `<script defer src="/${tooOld.fileName}"></script>\n${program}`)
    .replace('<body>', () => `<body>\n${read('standby.html')}<script src="/theme.js"></script>`)
    .replace('</body>', () => `${links.join('\n')}\n</body>`)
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
