// A page is declared by its HTML file in ui/, and nowhere else. The build derives its entry points and
// src/lib/browser/pages.gen.ts from these files.
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** Lists the pages in a folder. A page whose html element has data-offline opens while its station is down. */
export function pagesIn(folder) {
  const files = readdirSync(folder).filter((file) => file.endsWith('.html'));
  return files.sort().map((file) => {
    const entry = basename(file, '.html');
    const offline = /<html\b[^>]*\sdata-offline[\s=>]/.test(readFileSync(join(folder, file), 'utf8'));
    return entry === 'index' ? { file, entry, name: 'start', path: '/', offline } : { file, entry, name: entry, path: `/${entry}`, offline };
  });
}

export const generated = 'src/lib/browser/pages.gen.ts';

/** Returns the text of the generated module. */
export function moduleOf(pages) {
  const names = pages.map((p) => `'${p.name}'`);
  const offline = pages.filter((p) => p.offline).map((p) => `'${p.path}'`);
  return `// Generated from ui/*.html by \`npm run build\`. Do not edit.

export type Page = ${names.join(' | ')};

/** The pages that open while their station is down. */
export const offlinePages = [${offline.join(', ')}];
`;
}
