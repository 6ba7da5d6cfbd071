// Helpers for tests of the dispatcher's desk.
import { until } from './until.js';

export const detail = (page) => page.getByRole('region', { name: '警情详情' });

/** A button of the incident that is open at a desk. Unless it is on the screen, it is looked for behind "more". */
export async function button(page, name) {
  const wanted = detail(page).getByRole('button', { name: new RegExp(`^${name}( [A-Z])?$`) });
  const more = detail(page).getByRole('button', { name: '更多', expanded: false });
  if (!(await wanted.count()) && (await more.count())) await more.click();
  return wanted;
}

export const queue = (page) => page.getByRole('region', { name: '警情队列' });

/** Selects an incident in the queue, also if it is folded away. */
export async function select(page, name) {
  const [row, folds] = [queue(page).getByRole('button', { name }), queue(page).getByRole('button', { name: /^(村里自己在办|还有 \d+ 件)/, expanded: false })];
  await until(async () => {
    if (await row.count()) return true;
    await folds.evaluateAll((all) => all.forEach((e) => e.click())); // in one step: a fold goes when its last row leaves it
    return false;
  });
  await row.click();
}

/** The queue's search field, which is behind the lens. */
export async function searchField(page) {
  const lens = queue(page).getByRole('button', { name: '查找', exact: true });
  if ((await lens.getAttribute('aria-expanded')) === 'false') await lens.click();
  return queue(page).getByRole('searchbox');
}

/** Lists the closed incidents too. */
export async function listAll(page) {
  await searchField(page);
  await queue(page).getByRole('button', { name: '全部', exact: true }).click();
}

/** Chooses something behind the header's "more". */
export async function fromHeader(page, name) {
  await page.getByRole('banner').getByRole('button', { name: /^(更多|More)$/ }).click();
  await page.getByRole('banner').getByRole('button', { name }).click();
}

/** Presses a button of the incident, once the incident has come. */
export async function press(page, name) {
  const shown = await until(async () => {
    const wanted = await button(page, name);
    return (await wanted.count()) && wanted;
  });
  await shown.click();
}

/** Ends the incident for a reason, such as an outcome, 误报 or 不用去人了. */
export async function end(page, reason, words) {
  await press(page, '结束');
  const dialog = page.getByRole('dialog', { name: /^结束：/ });
  if (words) await dialog.getByRole('textbox').fill(words);
  await dialog.getByRole('button', { name: new RegExp(`^${reason}`) }).click();
  await dialog.waitFor({ state: 'detached' });
}

/** Calls once more all who have not answered. */
export async function callAgain(page) {
  await press(page, '叫人');
  await page.getByRole('dialog', { name: /^叫人：/ }).getByRole('button', { name: /^没应答的/ }).click();
}

/** Types a place's name into a form's place field and picks the first match. */
export async function sayWhere(form, name) {
  await form.getByRole('combobox', { name: /^地点/ }).fill(name);
  await form.getByRole('listbox').getByRole('option').first().click();
}

/** Finds a person by name in the assign dialog and sends them. */
export async function send(page, name) {
  await press(page, '(派警|选人)');
  const whom = page.getByRole('dialog', { name: /^派谁去/ });
  await whom.getByLabel('姓名、角色或编号').fill(name);
  await whom.getByRole('checkbox', { name: new RegExp(name) }).check();
  await whom.getByRole('button', { name: `派 ${name}` }).click();
  await whom.waitFor({ state: 'detached' });
}
