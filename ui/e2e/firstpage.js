// The ways through a phone's first page.

/** Opens what lies under the person's name. */
export async function underName(page) {
  await page.getByRole('banner').getByRole('heading').getByRole('button').click();
  return page.getByRole('dialog', { name: /^(这部手机|This phone)$/ });
}

/** Presses one of the buttons under the name, and closes the sheet if it stays open. */
export async function pressUnderName(page, name) {
  const sheet = await underName(page);
  await sheet.getByRole('button', { name, exact: true }).click();
  if (await sheet.isVisible()) await page.keyboard.press('Escape');
}

/** Police have the map already. */
export const showMap = (page) => pressUnderName(page, '看地图');

/** The row of an incident, in whichever group is not folded. Its name has the category, the reporter's words, the place and its state. */
export const matter = (page, name) => page.getByRole('main').getByRole('listitem').getByRole('button', { name });

/** Opens the form of a report: button is 记一件事 or 报急事, and the choices are pressed in turn. */
export async function beginReport(page, button, ...choices) {
  await page.getByRole('navigation', { name: '上报' }).getByRole('button', { name: button }).click();
  for (const choice of choices) await page.getByRole('dialog').getByRole('button').filter({ hasText: choice }).click();
}
