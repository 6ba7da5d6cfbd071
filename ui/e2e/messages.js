// The list of an incident's messages and its box, at the desk and on phones.

/** The list with its box. */
export const messagesOf = (page) => page.getByRole('region', { name: '消息', exact: true });

/** The messages that contain a text, or all. */
export const message = (page, hasText) => messagesOf(page).getByRole('log').getByRole('listitem').filter({ hasText });

/** The box, whichever audience it has. */
export const box = (page) => messagesOf(page).getByRole('form');

/** Opens the tab 消息, unless the list is on the screen already. */
export async function openMessages(page) {
  const tab = page.getByRole('tab', { name: /^消息/ });
  await messagesOf(page).or(tab).first().waitFor();
  if (!(await messagesOf(page).count())) await tab.click();
  await messagesOf(page).waitFor();
}

/** Turns the box to an audience and returns it: 对大家, 只对民警, 对带队, 记一句, 对报警人 or 对反映人. */
export async function address(page, audience) {
  await openMessages(page);
  const form = messagesOf(page).getByRole('form', { name: audience, exact: true });
  const choice = messagesOf(page).getByRole('combobox', { name: '发给谁' });
  await form.or(choice).first().waitFor();
  if (!(await form.count())) await choice.selectOption({ label: audience });
  return form;
}

/** Writes to an audience. */
export async function write(page, audience, words) {
  const form = await address(page, audience);
  await form.getByRole('textbox').fill(words);
  await form.getByRole('button', { name: '发送' }).click();
}
