// Counts the touches that a job takes, and compares them with the table of touches in FIGURES.md.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';

const figures = new URL('../../node/sim/FIGURES.md', import.meta.url);

/** The rows of the table of touches, which is the page's last section, as [job, touches]. */
const rowsOf = (page) => [...page.slice(page.lastIndexOf('\n## ')).matchAll(/^\| (.+) \| (\d+) \|$/gm)].map(([, job, n]) => [job, Number(n)]);

/**
 * Does a job on a page, and fails unless it took as many touches as the table's row of that name says.
 * A touch is a press of the pointer, or a field that is filled without one. The page must not be loaded anew meanwhile.
 */
export async function touches(page, job, work) {
  const counter = await page.evaluateHandle(() => {
    const counted = { n: 0 };
    let touched = null;
    const touch = ({ target }) => {
      counted.n += target.matches('select') ? 2 : 1; // a list is opened, then chosen from
      touched = target;
    };
    document.addEventListener('pointerdown', touch, true);
    document.addEventListener('input', (e) => e.target === touched || e.target.matches('[type=radio], [type=checkbox]') || touch(e), true);
    document.addEventListener('keydown', (e) => (touched = e.target), true); // a field that gets keys has the focus already
    return counted;
  });
  await work();
  const took = await counter.evaluate((counted) => counted.n);
  const listed = new Map(rowsOf(await readFile(figures, 'utf8'))).get(job);
  assert.ok(listed !== undefined, `FIGURES.md has no row "${job}"; it took ${took} touches`);
  assert.equal(took, listed, `"${job}" took ${took} touches, and FIGURES.md says ${listed}`);
}
