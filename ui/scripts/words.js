// Gives each chunk of the build the Chinese texts that its code names, in place of the whole catalogue. A key can only
// come from code that is loaded, so its text is always there. English is one file, fetched on request.
import { resolve } from 'node:path';
import { runnerImport } from 'vite';

const escaped = (text) => text.replace(/[^\w]/g, '\\$&');

function* nodesIn(node) {
  if (node.type) yield node;
  for (const child of Object.values(node)) if (child && typeof child === 'object') yield* nodesIn(child);
}

/** The fixed parts of a string in the code; anything may stand between them. */
function partsOf(node) {
  if (node?.type === 'Literal' && typeof node.value === 'string') return [node.value];
  if (node?.type === 'TemplateLiteral') return node.quasis.map((part) => part.value.cooked ?? '');
  return undefined;
}

/** Whether such parts say enough to tell keys from other strings. */
const isSpecific = (parts) => /[a-z]\.|\.[a-z]/.test(parts.join(' '));

/** The bundler numbers names that several modules use. */
const calls = (node, name) => node.type === 'CallExpression' && node.callee.name?.replace(/\$\d+$/, '') === name;

/**
 * The keys that a syntax tree names: as 'a.b', as `a.${b}`, or as sayName('a', b). Throws where a key is put together in
 * another way.
 */
export function keysIn(tree, keys) {
  const [whole, patterns] = [new Set(), new Set()];
  for (const node of nodesIn(tree)) {
    const parts = partsOf(node);
    if (parts?.length === 1) whole.add(parts[0]);
    else if (parts && isSpecific(parts)) patterns.add(parts.map(escaped).join('.*'));

    const first = node.arguments?.[0];
    if (calls(node, 'sayName')) {
      if (partsOf(first)?.length !== 1) throw new Error("write the family of sayName as a literal: sayName('role', …)");
      patterns.add(`${escaped(partsOf(first)[0])}\\..*`);
    } else if (calls(node, 'say') || calls(node, 'isKey')) {
      const vague = first?.type === 'BinaryExpression' || (first?.type === 'TemplateLiteral' && !isSpecific(partsOf(first)));
      if (vague) throw new Error("write a key as 'a.b' or as `a.${b}`");
    }
  }
  const fitting = new RegExp(`^(?:${[...patterns].join('|')})$`);
  return keys.filter((key) => whole.has(key) || fitting.test(key));
}

const isCatalogue = (id) => /\/src\/words\/(zh|en)(\.ts$|\/)/.test(id);

export function wordsOfChunks() {
  const texts = 'self.hiveWords = self.hiveWords || {}';
  const named = new Map();
  let catalogue;

  function keysOf(context, chunk) {
    const inModule = ([id, { code }]) => {
      try {
        return code && !isCatalogue(id) ? keysIn(context.parse(code), Object.keys(catalogue)) : [];
      } catch (e) {
        return context.error(`${id}: ${e.message}`);
      }
    };
    const own = Object.entries(chunk.modules).filter(([id]) => !id.includes('/node_modules/'));
    if (!named.has(chunk.fileName)) named.set(chunk.fileName, new Set(own.flatMap(inModule)));
    return named.get(chunk.fileName);
  }

  return {
    name: 'words-of-chunks',
    apply: 'build',
    enforce: 'pre',
    async renderStart() {
      named.clear();
      catalogue = (await runnerImport(resolve('src/words/zh.ts'))).module.zh;
    },
    load: (id) => (id.endsWith('/src/words/zh.ts') ? `export const zh = (${texts});` : undefined),
    renderChunk(code, chunk, _, { chunks }) {
      const imported = chunk.imports.map((file) => keysOf(this, chunks[file]));
      const keys = [...keysOf(this, chunk)].filter((key) => !imported.some((there) => there.has(key)));
      if (!keys.length) return undefined;
      const own = Object.fromEntries(keys.sort().map((key) => [key, catalogue[key]]));
      return { code: `Object.assign(${texts}, ${JSON.stringify(own)});\n${code}`, map: null };
    },
  };
}
