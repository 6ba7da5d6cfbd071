import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const source = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Colours are half of what axe costs. They change with the theme and not with the language, all else the other way round. */
export const colours = { runOnly: ['color-contrast'] };
export const allButColours = { rules: { 'color-contrast': { enabled: false } } };

/** Lists what axe reports on a page. */
export async function violations(page, rules) {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(source);
  const run = async (options) => (await window.axe.run(options)).violations.map((v) => `${v.id}: ${v.nodes.map((n) => n.html).join(' ')}`);
  return page.evaluate(run, { resultTypes: ['violations'], preload: false, ...rules });
}

/** Begins every page in Chinese, whatever was chosen on the last one. */
export const inChinese = (page) => page.addInitScript(() => localStorage.setItem('hive.language', 'zh'));

/** Turns a page from Chinese to English by its own button. */
export async function inEnglish(page) {
  await page.getByRole('button', { name: 'English', exact: true }).first().click();
  await page.getByRole('button', { name: '中文', exact: true }).first().waitFor();
}
