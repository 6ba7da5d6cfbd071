// Works a receipt as its reporter does, at a kiosk or on /report, in Chinese.

/** The whole receipt. */
export const receipt = (page) => page.locator('section[aria-labelledby=receipt]');

/** Matches the headline of an open alarm that a station has. */
const sent = /^(已发出|派出所接手了|连不上派出所)/;

const button = (page, name) => receipt(page).getByRole('button', { name, exact: typeof name === 'string' });
const asked = (page) => receipt(page).getByRole('heading', { level: 3 });
const skip = (page) => button(page, /^(跳过|没看清|都不是)$/);

/** Waits until a station has the alarm. */
export const isSent = (page) => receipt(page).getByRole('heading', { name: sent }).waitFor();

/**
 * Shows a kiosk that the reporter is still there. After two minutes without a touch it locks her receipt, and a busy machine can
 * spend that long on the other pages of a test.
 */
export const stayAt = (kiosk) => kiosk.keyboard.press('Shift');

/** Skips questions until the one that matches title is asked. */
export async function skipTo(page, title) {
  while (!new RegExp(title).test(await asked(page).innerText())) await skip(page).click();
}

/** Skips the remaining questions. The receipt then shows what was told and who is coming, or a small matter's messages. */
export async function skipAll(page) {
  await button(page, '还有别的事').waitFor();
  while (await skip(page).count()) await skip(page).click();
}

/** Answers the question of the moment in words. */
export async function type(page, words) {
  await receipt(page).getByRole('textbox').first().fill(words);
  await button(page, '发送').click();
}

/** Skips to a question and answers it: by the button whose name begins with choice, or with { words }. */
export async function answer(page, title, choice) {
  await skipTo(page, title);
  if (choice.words) await type(page, choice.words);
  else await button(page, new RegExp(`^${choice}`)).click();
}

/** Opens 还有别的事, and presses these buttons one after the other. */
export async function more(page, ...names) {
  for (const name of ['还有别的事', ...names]) await button(page, name).click();
}

/** Writes a note for the police, whatever is being asked. */
export async function addNote(page, words) {
  await more(page, '再说一句');
  await type(page, words);
}

/** The number and the PIN, as they are typed under 查进度. */
export async function numberAndPIN(page) {
  const [number, pin] = [await page.locator('.number strong').textContent(), await page.locator('.pin strong').textContent()];
  return number.replace(/\D/g, '') + pin;
}
