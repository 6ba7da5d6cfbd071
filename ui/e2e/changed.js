// Chooses the browser tests for a change. For a test or a helper the choice is exact: every file that imports it. For the product it
// is a guess that fits into a few minutes, since nearly every file opens the same three pages of the same program:
//
// - A screen's source: of the files that open a page which imports it, those that look for its Chinese texts.
// - Go: the files that bear the room's name or open with it, and those that the room's package comment names.
//
// So it misses a test that a change breaks on the way to its own subject, which is likely for code that all pages or rooms use.
// Only the whole run finds that.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { pagesIn } from '../scripts/pages.js';

/** The most files that are guessed. */
const most = 6;
/** A file is left out if it fits less than this share as well as the best one. */
const leastShare = 0.2;
/** Stands in where nothing fits: an alert goes from a kiosk to a phone and a desk. */
const mainScenario = 'ui/e2e/alarm.test.js';

/** The helpers that open a page without naming its path. */
const openers = { '/kiosk': /\.kiosk\(/, '/dispatch': /\.desk\(|setPassword/, '/patrol': /\.phone\(|enrolPhone|enrolUpToBell/, '/admin': /beFirst/, '/enrol': /\.\/enrol\.js/ };

const matches = (text, pattern) => [...text.matchAll(pattern)].map((m) => m[1] ?? m[0]);
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
const stem = (word) => word.replace(/(ing|ed|s)$/, '');
const chineseIn = (text) => new Set(matches(text, /\p{Script=Han}{2,}/gu));

/** The sources of the screens and their tests, and who imports whom. Paths are from the repository's root. */
class Sources {
  #texts = new Map();
  #importers = new Map();

  constructor(root) {
    this.root = root;
    this.pages = pagesIn(join(root, 'ui'));
    const below = (folder, options) => readdirSync(join(root, folder), options).map((file) => join(folder, file));
    const paths = [...this.pages.map((p) => `ui/${p.file}`), ...below('ui/src', { recursive: true }), ...below('ui/e2e')];
    for (const path of paths.filter((p) => /\.(html|svelte|ts|js|css)$/.test(p) && !p.endsWith('.test.ts'))) {
      this.#texts.set(path, readFileSync(join(root, path), 'utf8'));
    }
    for (const [path, text] of this.#texts) {
      for (const name of matches(text, /(?:from |import[ (]|src=)['"]([./][^'"]+)/g)) {
        const target = join(dirname(path), name);
        const found = [target, `${target}.ts`].find((p) => this.#texts.has(p));
        if (found) this.#importers.set(found, [...this.importersOf(found), path]);
      }
    }
    this.tests = paths.filter((p) => /^ui\/e2e\/.*\.test\.js$/.test(p));
    this.browserTests = this.tests.filter((test) => this.reaching('ui/e2e/chromium.js').has(test));
    const chinese = paths.filter((p) => p.startsWith('ui/src/words/zh')).map((p) => this.text(p));
    /** The Chinese texts of the screens, as [key, text]. */
    this.catalogue = [...chinese.join('\n').matchAll(/^ +'?([\w.-]+)'?:\s+'(.*)',$/gm)].map(([, key, text]) => [key, text]);
  }

  text(path) {
    return this.#texts.get(path) ?? '';
  }

  importersOf(path) {
    return this.#importers.get(path) ?? [];
  }

  /** A file and all that import it, directly or not. */
  reaching(path) {
    const found = new Set([path]);
    for (const one of found) for (const importer of this.importersOf(one)) found.add(importer);
    return found;
  }
}

/** The tests that look for some texts, best first. A phrase counts less the more tests look for it, and the more other texts hold it. */
function lookingFor(sources, tests, texts) {
  const phrases = new Map(tests.map((test) => [test, chineseIn(sources.text(test))]));
  const weightOf = (phrase) => {
    const own = texts.filter((text) => text.includes(phrase)).length;
    if (!own) return 0;
    const all = sources.catalogue.filter(([, text]) => text.includes(phrase)).length;
    return own / all / tests.filter((test) => phrases.get(test).has(phrase)).length;
  };
  const scores = new Map(tests.map((test) => [test, sum([...phrases.get(test)].map(weightOf))]));
  const best = Math.max(...scores.values());
  return tests.filter((test) => scores.get(test) > best * leastShare).sort((a, b) => scores.get(b) - scores.get(a));
}

/** The texts whose keys some files name, as 'a.b' or as `a.${b}`. */
function textsOf(sources, files) {
  const code = files.map((file) => sources.text(file)).join('\n');
  const keys = new Set(matches(code, /'([\w.-]+)'/g));
  const prefixes = matches(code, /`(\w[\w.]*\.)\$\{/g);
  return sources.catalogue.filter(([key]) => keys.has(key) || prefixes.some((p) => key.startsWith(p))).map(([, text]) => text);
}

function forScreen(sources, path) {
  const reaching = sources.reaching(path);
  const pages = sources.pages.filter((page) => reaching.has(`ui/${page.file}`)).map((page) => page.path);
  const opens = (text, page) => new RegExp(`['\`]${page}['\`?#]`).test(text) || openers[page]?.test(text);
  const candidates = sources.browserTests.filter((test) => pages.some((page) => opens(sources.text(test), page)));
  // If no test looks for a text of the file, its importers' texts stand in, the nearest first.
  for (const files = new Set([path]); ; ) {
    const tests = lookingFor(sources, candidates, textsOf(sources, [...files]));
    if (tests.length) return { tests, why: 'its texts' };
    if (files.size === reaching.size) return { tests: candidates, why: 'its page' };
    for (const file of [...files]) for (const importer of sources.importersOf(file)) files.add(importer);
  }
}

/** The first sentence of a package's comment. */
function summaryOf(folder) {
  const files = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith('.go')) : [];
  return files.flatMap((file) => matches(readFileSync(join(folder, file), 'utf8'), /^\/\/ Package [^.]*/gm)).join();
}

/** A room has one subject. In the large packages each file has its own, and bears its name. */
function forGo(sources, path) {
  const room = /^node\/internal\/[^/]+/.exec(path)?.[0];
  const name = basename(room ?? path, '.go').replaceAll('_', '');
  const summary = room ? summaryOf(join(sources.root, room)).toLowerCase() : '';
  const nameOf = (test) => stem(basename(test, '.test.js'));
  const opening = (test) => /^(\/\/.*\n)*/.exec(sources.text(test))[0].toLowerCase();
  const signs = [
    (test) => name.includes(nameOf(test)) || nameOf(test).endsWith(stem(name)),
    (test) => new RegExp(`\\b${stem(name)}`).test(opening(test)),
    (test) => summary.includes(nameOf(test)),
  ];
  return { tests: [...new Set(signs.flatMap((sign) => sources.browserTests.filter(sign)))], why: 'its subject' };
}

/** Returns the tests that fit a file of the product, best first, or undefined if the file is not part of what they run. */
function guess(sources, path) {
  if (/_test\.go$|\.test\.[jt]s$|\/testdata\/|\.md$|^(node\/(sim|month)|cmd\/(chaos|tiers))\//.test(path)) return undefined;
  if (path.startsWith('ui/src/worker/')) return { tests: sources.browserTests.filter((t) => sources.text(t).includes("serviceWorkers: 'allow'")), why: 'the worker' };
  if (/^ui\/(src\/|[^/]+\.html$)/.test(path)) return forScreen(sources, path);
  if (path.endsWith('.go')) return forGo(sources, path);
  if (/^(go\.mod|configs\/[^/]+\.yaml|ui\/(public\/|package|vite\.))/.test(path)) return { tests: [] };
  return undefined;
}

/** Chooses tests for changed paths. Returns a map from each test to the reason. All paths are from root, the repository's. */
export function testsFor(root, paths) {
  const sources = new Sources(root);
  const chosen = new Map();
  for (const path of paths.filter((p) => p.startsWith('ui/e2e/'))) {
    const reaching = sources.reaching(path);
    for (const test of sources.tests.filter((t) => reaching.has(t))) chosen.set(test, test === path ? 'changed' : `imports ${basename(path)}`);
  }
  const guesses = paths.flatMap((path) => {
    const found = guess(sources, path);
    if (!found) return [];
    const { tests, why } = found.tests.length ? found : { tests: [mainScenario], why: 'the main scenario' };
    return tests.map((test, rank) => ({ test, rank, why: `${basename(path)}: ${why}` }));
  });
  // The best test of each path comes before the second best of any.
  const limit = chosen.size + most;
  for (const { test, why } of guesses.sort((a, b) => a.rank - b.rank)) {
    if (chosen.size < limit && !chosen.has(test)) chosen.set(test, why);
  }
  return chosen;
}
