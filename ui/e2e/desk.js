// Helpers for tests of the dispatcher's desk.
import { until } from './until.js';

const detail = (page) => page.getByRole('region', { name: '警情详情' });

/** A button of the incident that is open at a desk; less frequent ones are behind "more". */
export async function button(page, name) {
  const more = detail(page).getByRole('button', { name: '更多', expanded: false });
  if (await more.count()) await more.click();
  return detail(page).getByRole('button', { name: new RegExp(`^${name}( [A-Z])?$`) });
}

/** Selects an incident in the queue, also if its village is settling it. */
export async function select(page, name) {
  const queue = page.getByRole('region', { name: '警情队列' });
  const [row, fold] = [queue.getByRole('button', { name }), queue.getByRole('button', { name: /^村里自己在办/, expanded: false })];
  await until(async () => {
    await fold.evaluateAll((all) => all.forEach((e) => e.click())); // in one step: the fold goes when its last row moves to the desk
    return row.count();
  });
  await row.click();
}

export const press = async (page, name) => (await button(page, name)).click();

/** Types a place's name into a form's place field and picks the first match. */
export async function sayWhere(form, name) {
  await form.getByRole('combobox', { name: /^地点/ }).fill(name);
  await form.getByRole('listbox').getByRole('option').first().click();
}

/** Finds a person by name in the assign dialog and sends them. */
export async function send(page, name) {
  await detail(page).getByRole('button', { name: /^(派警|选人)/ }).click();
  const whom = page.getByRole('dialog', { name: /^派谁去/ });
  await whom.getByLabel('姓名、角色或编号').fill(name);
  await whom.getByRole('checkbox', { name: new RegExp(name) }).check();
  await whom.getByRole('button', { name: `派 ${name}` }).click();
  await whom.waitFor({ state: 'detached' });
}
