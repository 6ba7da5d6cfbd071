import { readdirSync } from 'node:fs';
import js from '@eslint/js';
import svelte from 'eslint-plugin-svelte';
import globals from 'globals';
import ts from 'typescript-eslint';
import svelteConfig from './svelte.config.js';

// The folders of src, lowest first. A folder imports only from those before it; tests may import anything.
const layers = [
  'styles', 'lib/browser', 'lib/time', 'lib/api', 'lib/geo', 'lib/incident', 'words',
  'lib/sound', 'lib/session', 'lib/county', 'lib/outbox', 'lib/duty', 'lib/desk', 'lib/talk',
  'parts', 'map', 'bulletin', 'team', 'audit', 'pages', 'worker',
];

const namesIn = (folder) => readdirSync(new URL(folder, import.meta.url)).filter((name) => !name.startsWith('.'));
const unlisted = [...namesIn('src'), ...namesIn('src/lib').map((name) => `lib/${name}`)].find((name) => name !== 'lib' && !layers.includes(name));
if (unlisted) throw new Error(`src/${unlisted} has no place among the layers of eslint.config.js`);

// A resident's phone is a small kiosk, and the rules form asks the kiosk where a button would stand.
// depth is the number of folders between src/pages and the importing file.
const otherPage = (depth) => ({
  regex: `^(\\.\\./){${depth}}(?!\\.\\./|kiosk/)`,
  message: 'A page imports from no other page but the kiosk: move what they share down.',
});

const above = (folder) => layers.slice(layers.indexOf(folder) + 1).map((higher) => ({
  regex: `^(\\.\\./)+(lib/)?${higher.replace('lib/', '')}/`,
  message: `${higher} stands above ${folder}: see README.md.`,
}));

const forbid = (folder, patterns) => ({
  files: [`src/${folder}/**/*.{ts,svelte}`],
  ignores: ['**/*.test.ts'],
  rules: { 'no-restricted-imports': ['error', { patterns }] },
});

export default ts.config(
  { ignores: ['dist/', 'node_modules/'] },
  js.configs.recommended,
  ...ts.configs.strict,
  ...svelte.configs.recommended,
  { languageOptions: { globals: { ...globals.browser } } },
  { files: ['*.config.{js,ts}'], languageOptions: { globals: { ...globals.node } } },
  {
    files: ['**/*.svelte', '**/*.svelte.ts'],
    languageOptions: {
      parserOptions: { parser: ts.parser, extraFileExtensions: ['.svelte'], svelteConfig },
    },
  },
  {
    rules: {
      'no-console': 'error',
      'no-restricted-syntax': ['error', {
        selector: 'MemberExpression > Identifier.property[name=/^([gs]et(Hours|Minutes|Day|Date|Month|FullYear)|toLocale(Date|Time)?String|toDateString)$/]',
        message: 'That is in the zone of the machine, which may be another than the county\'s: use lib/time/times.',
      }],
      'no-undef': 'off',
      eqeqeq: 'error',
      // Most sets, maps and dates here are passing values that nothing watches.
      'svelte/prefer-svelte-reactivity': 'off',
      // Pages are plain files of this station; there is no router to resolve their addresses.
      'svelte/no-navigation-without-resolve': 'off',
    },
  },
  ...layers.map((folder) => forbid(folder, above(folder))),
  // A later entry replaces the earlier ones for the files that it matches.
  forbid('pages', [...above('pages'), otherPage(1)]),
  forbid('pages/*/*', [...above('pages'), otherPage(2)]),
);
