// Reports something as a resident does: at a kiosk or on /report, from the first page, in Chinese.

/** The buttons that lead to each shipped category. */
const ways = {
  emergency: ['有人病了伤了'],
  traffic: ['有人病了伤了', '改报“出车祸了”'],
  fire: ['着火了'],
  missing: ['人不见了', '走丢了'],
  abduction: ['人不见了', '被人带走了'],
  violence: ['有人打人', '打架、持械'],
  domestic_violence: ['有人打人', '家里人打人'],
  sexual_assault: ['有人打人', '性侵害'],
  security: ['别的急事', '偷抢、闹事'],
  help: ['别的急事', '要人帮忙'],
  suspicious: ['别的急事', '有人可疑'],
  fraud: ['别的急事', '遇到骗子'],
  dispute: ['村里的事', '吵架'],
  public_facility: ['村里的事', '路灯'],
  fire_hazard: ['村里的事', '容易着火'],
  security_hazard: ['村里的事', '不安全'],
  service: ['村里的事', '开证明'],
  assistance: ['村里的事', '送文书'],
  visit: ['村里的事', '请人上门'],
  proposal: ['村里的事', '提建议'],
  errand: ['村里的事', '跑腿代办'],
  other: ['村里的事', '别的事'],
};

/** The buttons of the first page. */
export const front = (page) => page.getByRole('group', { name: '出了什么事？' });

/** Opens the form of a category, given by its id in the rules. */
export async function choose(page, category) {
  const [first, next] = ways[category];
  await front(page).getByRole('button', { name: new RegExp(`^${first}`) }).click();
  if (next) await page.getByRole('dialog').getByRole('button', { name: new RegExp(`^${next}`) }).click();
}

/** Opens the fields for place and note, which an alarm's form at a kiosk has folded away. */
export const unfold = (page) => page.getByRole('dialog').getByRole('button', { name: '不在这里' }).click();

/** Opens the form of a category and sends it. A phone's form of an alarm has a field for the note only if it is silent. */
export async function raise(page, category, { note, silent = false } = {}) {
  await choose(page, category);
  const form = page.getByRole('dialog');
  const [send, field] = [form.getByRole('button', { name: '确认上报' }), form.getByLabel(/^情况/)];
  await send.waitFor();
  if (silent) await form.getByRole('checkbox', { name: /^悄悄报/ }).check();
  if (note && !(await field.count())) await unfold(page);
  if (note) await field.fill(note);
  await send.click();
}

/** Presses what stands behind 更多 in the header. */
export async function more(page, name) {
  await page.getByRole('banner').getByRole('button', { name: /^(更多|More)$/ }).click();
  await page.getByRole('banner').getByRole('button', { name }).click();
}

/** The kiosk's one bar. */
export const bar = (page) => page.getByRole('region', { name: '附近正在处置' });
