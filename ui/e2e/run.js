// Runs the browser tests, or only the files given as arguments. `node --test` takes files in alphabetical order, which
// leaves the longest one running alone at the end.
import { readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, join } from 'node:path';
import { run } from 'node:test';
import { spec, tap } from 'node:test/reporters';
import { fileURLToPath } from 'node:url';

/** These start first, in this order. village waits up to two minutes for its stations' deadline checks. */
const longest = ['village', 'screens', 'office', 'people', 'redbutton', 'department', 'orders', 'correct', 'mobile', 'awake', 'own', 'duty', 'search', 'desk', 'kiosk', 'words', 'alarm', 'resident', 'daily'];

/** A file keeps one core busy, except while it waits for an election or a timer. One more file fills those gaps. */
const concurrency = Math.min(availableParallelism() + 1, 6);

function allFiles() {
  const folder = fileURLToPath(new URL('.', import.meta.url));
  const rank = (file) => {
    const k = longest.indexOf(basename(file, '.test.js'));
    return k < 0 ? longest.length : k;
  };
  const files = readdirSync(folder).filter((file) => file.endsWith('.test.js'));
  return files.sort((a, b) => rank(a) - rank(b)).map((file) => join(folder, file));
}

const chosen = process.argv.slice(2);
// forceExit ends a file's process even if a failed test left a browser or a county open.
run({ files: chosen.length ? chosen : allFiles(), concurrency, forceExit: true })
  .on('test:fail', () => (process.exitCode = 1))
  .compose(process.stdout.isTTY ? new spec() : tap)
  .pipe(process.stdout);
