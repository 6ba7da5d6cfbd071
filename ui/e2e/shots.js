// Pictures of pages, for people to look at: no test compares one. A failed test leaves one of each open page, and SHOTS=1 keeps
// those that the tests name. Each test file has a folder of its own in shots/.
import { basename } from 'node:path';
import { afterEach } from 'node:test';
import { fileURLToPath } from 'node:url';

const script = process.argv[1];
const wanted = process.env.SHOTS === '1';
const browsers = [];

const pathOf = (name) => fileURLToPath(new URL(`./shots/${basename(script).split('.')[0]}/${name}`, import.meta.url));

/**
 * Keeps a picture if SHOTS=1; options are those of Playwright's screenshot. Either way the page has drawn a frame afterwards,
 * so that a test measures the same layout with and without pictures.
 */
export async function shot(page, name, options = {}) {
  const { width, height } = page.viewportSize();
  if (wanted) await page.screenshot({ path: pathOf(`${name}-${width}x${height}.png`), ...options });
  else await page.evaluate(() => new Promise(requestAnimationFrame));
}

/** Prints a page and counts the sheets of paper. Keeps the PDF if SHOTS=1. */
export async function sheetsPrinted(page, name) {
  const pdf = await page.pdf({ path: wanted ? pathOf(`${name}.pdf`) : undefined, preferCSSPageSize: true });
  return pdf.toString('latin1').match(/\/Type\s*\/Page\b/g).length;
}

/** From now on a failed test leaves pictures of this browser's pages. */
export function pictureOnFailure(browser) {
  browsers.push(browser);
}

async function pictureFailure(t) {
  if (t.passed) return;
  const pages = browsers.flatMap((browser) => browser.contexts()).flatMap((context) => context.pages());
  const test = t.name.replace(/\W+/g, '-').slice(0, 60);
  for (const [k, page] of pages.entries()) {
    const path = pathOf(`failed-${test}-${k + 1}.png`);
    const result = await page.screenshot({ path, timeout: 10_000 }).then(() => path, (e) => e.message);
    process.stderr.write(`picture of ${page.url()}: ${result}\n`);
  }
}

// In a script that is no test, a hook would start the test runner.
if (script.endsWith('.test.js')) afterEach(pictureFailure);
