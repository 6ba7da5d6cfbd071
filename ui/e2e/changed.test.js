import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { testsFor } from './changed.js';

const from = (name) => `import x from '${name}';\n`;
const inBrowser = (opening, code) => `// ${opening}\n${from('./seats.js')}${code}`;
const page = (name) => `<html><script src="/src/${name}/main.ts"></script>`;
const tree = {
  'ui/kiosk.html': page('kiosk'),
  'ui/admin.html': page('admin'),
  'ui/src/words/zh/all.ts': "  'fire.title': '着火了',\n  'streets.save': '保存街巷',\n  'rules.save': '保存规则',\n",
  'ui/src/kiosk/main.ts': "say('fire.title')",
  'ui/src/admin/main.ts': `${from('./Streets.svelte')}import('./Rules.svelte')`,
  'ui/src/admin/Streets.svelte': `${from('../lib/deep/names')}say('streets.save')`,
  'ui/src/admin/Rules.svelte': 'say(`rules.${what}`)',
  'ui/src/lib/deep/names.ts': '',
  'ui/e2e/chromium.js': '',
  'ui/e2e/seats.js': from('./chromium.js'),
  'ui/e2e/touches.js': '',
  'ui/e2e/alarm.test.js': inBrowser('An alert.', "seats.kiosk(); press('着火了'); absent('保存街巷')"),
  'ui/e2e/streets.test.js': inBrowser('A clerk names streets.', `${from('./touches.js')}goto('/admin'); press('保存街巷')`),
  'ui/e2e/rules.test.js': inBrowser('A rollout of rules.', "goto('/admin'); press('保存规则')"),
  'node/internal/names/doc.go': '// Package names keeps the names of streets. It knows no rules.\n',
};
const root = mkdtempSync(join(tmpdir(), 'hive-changed-'));
after(() => rmSync(root, { recursive: true }));
for (const [path, text] of Object.entries(tree)) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

const chosen = (at, ...paths) => [...testsFor(at, paths).keys()].map((file) => basename(file, '.test.js')).sort().join(' ');

test('each kind of path chooses its tests', () => {
  const want = {
    'ui/e2e/rules.test.js': 'rules',
    'ui/e2e/deleted.test.js': '',
    'ui/e2e/touches.js': 'streets',
    'ui/e2e/chromium.js': 'alarm rules streets',
    'ui/admin.html': 'rules streets',
    'ui/src/admin/Streets.svelte': 'streets',
    'ui/src/admin/Rules.svelte': 'rules',
    'ui/src/lib/deep/names.ts': 'streets',
    'ui/src/lib/deleted.ts': 'alarm',
    'ui/src/lib/deep/names.test.ts': '',
    'node/internal/office/rulesform/edit.go': 'rules',
    'node/internal/fleet/rollout/orders.go': 'rules',
    'node/internal/names/doc.go': 'streets',
    'node/internal/names/doc_test.go': '',
    'node/web/streets.go': 'streets',
    'cluster/raft.go': 'alarm',
    'README.md': '',
  };
  assert.deepEqual(Object.fromEntries(Object.keys(want).map((path) => [path, chosen(root, path)])), want);
});

test('in this repository a change of one page or room gets its test, and a wide change no more than six', () => {
  const here = fileURLToPath(new URL('../..', import.meta.url));
  assert.match(chosen(here, 'ui/src/pages/admin/SpeakerPart.svelte'), /speaker/);
  const wide = chosen(here, 'ui/kiosk.html', 'node/internal/fleet/rollout/any.go');
  assert.match(wide, /upgrade/);
  assert.equal(wide.split(' ').length, 6);
});
