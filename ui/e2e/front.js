// Reports something as a resident does: at a kiosk or on /report, from the first page, in Chinese.

/** The buttons that lead to each shipped category. Large mode has security and help behind 别的急事. */
const ways = {
  emergency: ['有人病了伤了'],
  traffic: ['有人病了伤了', '改报“出车祸了”'],
  fire: ['着火了'],
  missing: ['人不见了', '走丢了'],
  abduction: ['人不见了', '被人带走了'],
  violence: ['有人打人', '打架、持械'],
  domestic_violence: ['有人打人', '家里人打人'],
  sexual_assault: ['有人打人', '性侵害'],
  security: ['偷抢、闹事'],
  help: ['要人帮忙'],
  suspicious: ['别的急事', '有人可疑'],
  fraud: ['别的急事', '遇到骗子'],
  dispute: ['村里的事', '吵架'],
  public_facility: ['村里的事', '路灯'],
  fire_hazard: ['村里的事', '容易着火'],
  security_hazard: ['村里的事', '不安全'],
  service: ['村里的事', '开证明'],
  assistance: ['村里的事', '送文书'],
  visit: ['村里的事', '请人上门'],
  proposal: ['提建议'],
  errand: ['跑腿代办'],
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

/** Opens the form of a category and sends it. */
export async function raise(page, category, { note, silent = false } = {}) {
  await choose(page, category);
  const form = page.getByRole('dialog');
  if (note) await form.getByLabel(/^情况/).fill(note);
  if (silent) await form.getByRole('checkbox', { name: /^悄悄报/ }).check();
  await form.getByRole('button', { name: '确认上报' }).click();
}
