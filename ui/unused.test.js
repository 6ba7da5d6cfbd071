// What knip does not find: words, global styles and props that no screen uses.
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { it } from 'node:test';
import { svelte2tsx } from 'svelte2tsx';
import ts from 'typescript';

const read = (pattern, ...exclude) => globSync(pattern, { exclude }).map((file) => ({ file, text: readFileSync(file, 'utf8') }));
const joined = (files) => files.map((f) => f.text).join('\n');
const matches = (text, pattern) => [...text.matchAll(pattern)].map((m) => m[1] ?? m[0]);

const code = read('src/**/*.{ts,svelte}', '**/*.test.ts', 'src/words/{zh,en}{.ts,/**}');
const sheets = read('src/**/*.css');
const pages = read('{*.html,public/*.js,scripts/*.html}');

const none = (unused, advice) => assert.ok(unused.length === 0, `${advice}:\n${unused.join('\n')}`);

const computesKey = /`[\w.]*\.\$\{|\}\.\w[\w.]*`|\bsayName\(/;

/** The files that compute keys as a TypeScript program. A component X.svelte is there as X.svelte.tsx. */
function typedCode() {
  const sources = new Map(code.filter((f) => computesKey.test(f.text)).map(({ file, text }) =>
    (file.endsWith('.ts') ? [resolve(file), text] : [resolve(`${file}.tsx`), svelte2tsx(text, { filename: file, isTsFile: true }).code])));
  const { options } = ts.convertCompilerOptionsFromJson(JSON.parse(readFileSync('tsconfig.json', 'utf8')).compilerOptions, '.');
  const host = { ...ts.createCompilerHost(options), getSourceFile: (file, version) => ts.createSourceFile(file, sources.get(file) ?? readFileSync(file, 'utf8'), version) };
  const program = ts.createProgram([...sources.keys(), 'node_modules/svelte2tsx/svelte-shims-v4.d.ts'], options, host);
  return { checker: program.getTypeChecker(), files: [...sources.keys()].map((file) => program.getSourceFile(file)) };
}

/** A pattern for each `a.${b}` and sayName('a', b). It lists b's values if b's type does, and has a group for b otherwise. */
function computedKeys() {
  const { checker, files } = typedCode();
  const patterns = [];
  const valuesOf = (expression) => {
    const type = checker.getTypeAtLocation(expression).getNonNullableType();
    const types = type.isUnion() ? type.types : [type];
    return types.every((t) => t.isLiteral()) ? `(?:${types.map((t) => RegExp.escape(String(t.value))).join('|')})` : '(.+)';
  };
  const visit = (node) => {
    if (ts.isTemplateExpression(node) && /[a-z]\.|\.[a-z]/.test([node.head, ...node.templateSpans.map((s) => s.literal)].map((part) => part.text).join(' '))) {
      patterns.push(RegExp.escape(node.head.text) + node.templateSpans.map((s) => valuesOf(s.expression) + RegExp.escape(s.literal.text)).join(''));
    } else if (ts.isCallExpression(node) && node.expression.text === 'sayName') {
      patterns.push(RegExp.escape(`${node.arguments[0].text}.`) + valuesOf(node.arguments[1]));
    }
    ts.forEachChild(node, visit);
  };
  files.forEach(visit);
  return patterns.map((pattern) => new RegExp(`^${pattern}$`));
}

// Only stations of format 1 report this.
const ofOlderStations = ['missed.carrier_full'];

// Where a computed key's type says only "string", the key counts for values that the screens, the station or its rules spell out.
it('every word is used', async () => {
  const catalogues = await Promise.all(globSync('src/words/zh/*.ts').map((file) => import(`./${file}`)));
  const keys = catalogues.flatMap(Object.values).flatMap(Object.keys);
  const quoted = new Set([...matches(joined(code), /(?<=['"`])[\w.-]+(?=['"`])/g), ...ofOlderStations]);
  const patterns = computedKeys();
  const station = joined(read('../{alerts,cluster,cmd,node}/**/*.go', '**/*_test.go'));
  const values = new Set([
    ...quoted,
    // The log of access joins a command's words by hyphens, and the screens drop an export's format.
    ...matches(station, /(?<=")[\w -]+(?=")/g).map((value) => value.replaceAll(' ', '-').replace(/-(csv|xlsx)$/, '')),
    ...matches(station, /"merge: (\w+)/g), // why a merge is refused
    ...matches(station, /enum:"(.*?)"/g).flatMap((list) => list.split(',')),
    ...matches(joined(read('../configs/rules.yaml')), /^ {2}(\w+):$/gm),
  ]);
  const isValue = (part) => values.has(part) || /^\d+$/.test(part);
  const isUsed = (key) => quoted.has(key) || patterns.some((p) => p.exec(key)?.slice(1).every(isValue));
  none(keys.filter((key) => !isUsed(key)), 'remove these keys from src/words/zh and src/words/en');
});

// Svelte itself reports the unused selectors of a component, unless they are global.
it('every global class is used', () => {
  const markup = joined([...code, ...pages]).replace(/<style>[^]*?<\/style>/g, '');
  const names = new Set(matches(markup, /[\w-]+/g));
  const prefixes = ['leaflet-', ...matches(markup, /([a-z]+-)\$?\{/g)];
  const selectors = ({ file, text }) => (file.endsWith('.css') ? matches(text, /^.*[{,]$/gm) : matches(text, /:global\(.*\)/g)).join('\n');
  const isUsed = (name) => names.has(name) || prefixes.some((prefix) => name.startsWith(prefix));
  const unused = [...sheets, ...code].flatMap((f) => matches(selectors(f), /\.([a-z][\w-]*)/g).filter((name) => !isUsed(name)).map((name) => `${f.file}: .${name}`));
  none(unused, 'remove these rules');
});

it('every variable of the styles is read', () => {
  const all = [...sheets, ...code, ...pages];
  const used = new Set(matches(joined(all), /(?:var\(|')(--[\w-]+)/g));
  const unused = all.flatMap((f) => matches(f.text, /(?<![\w-])(--[a-z][\w-]*)[:=]/g).filter((name) => !used.has(name)).map((name) => `${f.file}: ${name}`));
  none(unused, 'remove these variables');
});

// ESLint reports a prop that its component does not read. It cannot be followed if it is spread, or its component has no tag.
it('every prop is passed somewhere', () => {
  const unused = code.flatMap(({ file, text }) => {
    const declared = text.includes('$props()') && /[^]*(?:let|const) \{([^]*?)\}(?:: [^]*?)? = \$props\(\)/.exec(text)?.[1];
    const users = joined(code.filter((f) => declared && f.text.includes(`/${basename(file)}'`)));
    const tags = matches(users, new RegExp(`<${basename(file, '.svelte')}\\b.*`, 'g'));
    if (tags.length === 0 || tags.some((tag) => tag.includes('{...'))) return [];
    const props = matches(declared.replace(/\(.*?\)|\[.*?\]|\{.*?\}/g, ''), /(?:^|,)\s*(\w+)/g);
    const isPassed = (prop) => prop === 'children' || new RegExp(`bind:${prop}\\b|snippet ${prop}\\(|\\{${prop}\\}|\\s${prop}(=| ?/?>| \\{| [\\w:]+=|$)`, 'm').test(users);
    return props.filter((prop) => !isPassed(prop)).map((prop) => `${file}: ${prop}`);
  });
  none(unused, 'remove these props');
});
