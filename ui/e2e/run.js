// Runs the browser tests.
//
//   node e2e/run.js                    all of them
//   node e2e/run.js FILE...            these files
//   node e2e/run.js --changed PATH...  those that changed.js chooses for these paths, given from the repository's root
//
// --list prints the files and runs nothing. SHOTS=1 keeps pictures (shots.js), and TEST_TIMES=FILE each test's time (report.js).
import { readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, join } from 'node:path';
import { run } from 'node:test';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { testsFor } from './changed.js';
import { report } from './report.js';

/** These start first, in this order. village, upgrade, health and waiting mostly wait for a station's timers, beside files that compute. */
const longest = ['village', 'week', 'screens', 'team', 'founding', 'office', 'upgrade', 'people', 'redbutton', 'health', 'busy', 'rules', 'waiting', 'start', 'settle', 'department', 'orders', 'correct', 'mobile', 'awake', 'own', 'duty', 'search', 'desk', 'kiosk', 'words', 'alarm', 'resident'];

/** A file keeps one core busy, except while it waits for an election or a timer. Two more files fill those gaps. */
const concurrency = Math.min(availableParallelism() + 2, 6);

const root = fileURLToPath(new URL('../..', import.meta.url));
const folder = join(root, 'ui/e2e');

/** In alphabetical order the longest file would run alone at the end. */
function rank(file) {
  const k = longest.indexOf(basename(file, '.test.js'));
  return k < 0 ? longest.length : k;
}

function filesForChange(paths) {
  const chosen = [...testsFor(root, paths)];
  const reasons = chosen.map(([file, why]) => `${basename(file, '.test.js')} (${why})`);
  process.stderr.write(`browser tests for this change: ${reasons.join(', ') || 'none'}\n`);
  return chosen.map(([file]) => join(root, file));
}

function choose({ values, positionals }) {
  if (values.changed) return filesForChange(positionals);
  if (positionals.length) return positionals;
  return readdirSync(folder).filter((file) => file.endsWith('.test.js')).map((file) => join(folder, file));
}

// Stations collect their garbage less often: memory is cheaper here than processor time.
process.env.GOGC ??= '400';

const args = parseArgs({ options: { changed: { type: 'boolean' }, list: { type: 'boolean' } }, allowPositionals: true });
const files = choose(args).sort((a, b) => rank(a) - rank(b));
if (args.values.list) {
  for (const file of files) process.stdout.write(`ui/e2e/${basename(file)}\n`);
} else if (files.length) {
  // forceExit ends a file's process even if a failed test left a browser or a county open.
  run({ files, concurrency, forceExit: true })
    .on('test:fail', () => (process.exitCode = 1))
    .compose(report)
    .pipe(process.stdout);
}
