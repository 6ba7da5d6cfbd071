// Runs the browser tests.
//
//   node e2e/run.js           all of them
//   node e2e/run.js --quick   the journeys in the list `quick`
//   node e2e/run.js --long    all other files
//   node e2e/run.js FILE...   these files
//
// SHOTS=1 keeps pictures (shots.js), and TEST_TIMES=FILE each test's time (report.js).
import { readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, join } from 'node:path';
import { run } from 'node:test';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { report } from './report.js';

/**
 * The journeys of `make test`: an abduction to its verdict, an alarm across stations, the red button, an accident, a small
 * incident, a post that fails, and a flood. They may need only Chromium, a Chinese font, certutil and openssl.
 */
const quick = ['founding', 'alarm', 'redbutton', 'accident', 'settle', 'own', 'warning'];

/** These start first, in this order. village, upgrade, health and waiting mostly wait for a station's timers, beside files that compute. */
const longest = ['village', 'week', 'screens', 'team', 'founding', 'office', 'upgrade', 'people', 'redbutton', 'health', 'busy', 'rules', 'waiting', 'start', 'settle', 'department', 'orders', 'correct', 'mobile', 'awake', 'own', 'duty', 'search', 'desk', 'kiosk', 'words', 'alarm', 'resident'];

/** A file keeps one core busy, except while it waits for an election or a timer. Two more files fill those gaps. */
const concurrency = Math.min(availableParallelism() + 2, 6);

const folder = fileURLToPath(new URL('.', import.meta.url));
const suffix = '.test.js';
const pathOf = (name) => join(folder, name + suffix);

/** In alphabetical order the longest file would run alone at the end. */
function rank(file) {
  const k = longest.indexOf(basename(file, suffix));
  return k < 0 ? longest.length : k;
}

function fail(message) {
  process.stderr.write(`e2e/run.js: ${message}\n`);
  process.exit(2);
}

function choose({ values, positionals }) {
  const names = readdirSync(folder).filter((file) => file.endsWith(suffix)).map((file) => basename(file, suffix));
  // Otherwise a renamed journey would move to the long tier unnoticed.
  const missing = quick.find((name) => !names.includes(name));
  if (missing) fail(`the list of quick tests names ${missing}${suffix}, which does not exist`);
  if ([values.quick, values.long, positionals.length].filter(Boolean).length > 1) fail('give only one of --quick, --long and a list of files');

  if (positionals.length) return positionals;
  if (values.quick) return quick.map(pathOf);
  if (values.long) return names.filter((name) => !quick.includes(name)).map(pathOf);
  return names.map(pathOf);
}

// Stations collect their garbage less often: memory is cheaper here than processor time.
process.env.GOGC ??= '400';

const args = parseArgs({ options: { quick: { type: 'boolean' }, long: { type: 'boolean' } }, allowPositionals: true });
const files = choose(args).sort((a, b) => rank(a) - rank(b));
// forceExit ends a file's process even if a failed test left a browser or a county open.
run({ files, concurrency, forceExit: true })
  .on('test:fail', () => (process.exitCode = 1))
  .compose(report)
  .pipe(process.stdout);
