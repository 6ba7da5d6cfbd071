// Counts the touches that a job takes, and holds the manual to that figure.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';

const manual = (name) => readFile(new URL(`../manual/${name}`, import.meta.url), 'utf8');

/** The rows of the table of touches, which is the page's last section, as [job, touches]. */
const rowsOf = (page) => [...page.slice(page.lastIndexOf('\n## ')).matchAll(/^\| (.+) \| (\d+) \|$/gm)].map(([, job, n]) => [job, Number(n)]);

/**
 * Does a job on a page, and fails unless it took as many touches as the manual's row of that name says, in both languages.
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
  const [en, zh] = [rowsOf(await manual('figures.md')), rowsOf(await manual('figures.zh.md'))];
  const k = en.findIndex(([name]) => name === job);
  assert.ok(k >= 0, `figures.md has no row "${job}"; it took ${took} touches`);
  assert.deepEqual({ en: en[k][1], zh: zh[k]?.[1] }, { en: took, zh: took }, `"${job}" took ${took} touches`);
}
