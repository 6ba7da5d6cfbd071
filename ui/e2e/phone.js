// The ways to what a phone keeps behind 更多 and in tabs, on the screen of one incident.

/** The menu behind 更多, opened. */
export async function moreMenu(page) {
  const menu = page.getByRole('group', { name: '更多' });
  if (!(await menu.isVisible())) await page.getByRole('button', { name: '更多', exact: true }).click();
  return menu;
}

/** Presses an entry of 更多, and returns the sheet that most entries open. */
export async function more(page, name) {
  await (await moreMenu(page)).getByRole('button', { name, exact: typeof name === 'string' }).click();
  return page.getByRole('dialog').first();
}

/** Closes the sheet on top. */
export const closeSheet = (page) => page.getByRole('dialog').last().getByRole('button', { name: '关闭', exact: true }).first().click();

/** Opens the tab 地图, 消息 or 人 of a leader or policeman, and returns its panel. */
export async function tab(page, name) {
  await page.getByRole('tab', { name: new RegExp(`^${name}`) }).click();
  return page.getByRole('tabpanel');
}

/** Takes the offered sector for the first time in a search, which asks about marking ground. */
export async function takeSector(page, answer = '不标') {
  await page.getByRole('button', { name: '我找这一片' }).click();
  await page.getByRole('dialog', { name: '走过的地方' }).getByRole('button', { name: answer }).click();
}
