// What a run of the browser tests prints: a line for each file, each failure in full, and the counts.
import { appendFileSync } from 'node:fs';
import { basename } from 'node:path';
import { inspect } from 'node:util';

const seconds = ({ details }) => (details.duration_ms / 1000).toFixed(1);
const isFile = ({ name, nesting }) => nesting === 0 && name.endsWith('.test.js');

/** Returns a function that takes every finished test, and appends the top-level ones to a file. A suite counts as its tests. */
function timesIn(path) {
  let inner = [];
  return (test) => {
    if (test.nesting === 1) inner.push(test);
    if (test.nesting > 0 || isFile(test)) return;
    const tests = test.details.type === 'suite' ? inner : [test];
    appendFileSync(path, tests.map((t) => `${seconds(t)}\tui/e2e/${basename(t.file)}: ${t.name}\n`).join(''));
    inner = [];
  };
}

function failure({ file, name, details: { error } }) {
  if (error.failureType === 'subtestsFailed') return '';
  return `\nFAIL ${basename(file)}: ${name}\n${inspect(error.cause ?? error, { depth: 6 })}\n\n`;
}

/** A reporter for node:test. If TEST_TIMES names a file, it gets a line for each test: seconds, a tab, file and name. */
export async function* report(events) {
  const noteTime = process.env.TEST_TIMES ? timesIn(process.env.TEST_TIMES) : () => undefined;
  for await (const { type, data } of events) {
    switch (type) {
      case 'test:pass':
        noteTime(data);
        break;
      case 'test:fail':
        noteTime(data);
        yield failure(data);
        break;
      case 'test:complete':
        if (isFile(data)) yield `${data.details.passed ? 'ok  ' : 'FAIL'} ${seconds(data).padStart(6)} s  ${basename(data.name)}\n`;
        break;
      case 'test:stdout':
      case 'test:stderr':
        yield `${basename(data.file)}: ${data.message}`;
        break;
      case 'test:diagnostic':
        // Only the counts of the whole run belong to no file.
        if (!data.file && /^(tests|pass|fail|cancelled) /.test(data.message)) yield `# ${data.message}\n`;
        break;
    }
  }
}
