// The ways to what the desk keeps in the tabs of the selected incident, and behind its 更多.
import { detail, press } from './desk.js';

export { detail };

/** Opens the tab 人, 消息, 分片 or 经过, and returns its panel. */
export async function tab(page, name) {
  await detail(page).getByRole('tab', { name: new RegExp(`^${name}`) }).click();
  return detail(page).getByRole('tabpanel');
}

/** The timeline with every entry, not only the decisions. */
export async function timeline(page) {
  const region = (await tab(page, '经过')).getByRole('region', { name: '时间线' });
  const fold = region.getByRole('button', { name: /^(全部 \d+ 条|只看决定)$/ });
  if ((await fold.getAttribute('aria-expanded')) === 'false') await fold.click();
  return region;
}

/** Opens the sheet of all that was reported, and returns it. For somebody who can change nothing it is called 详情. */
export async function edit(page) {
  await press(page, '(改|详情)');
  return page.getByRole('dialog', { name: /^(改|详情)：/ });
}

/** The part of that sheet which is only read. */
export const particulars = async (page) => (await edit(page)).getByRole('region', { name: '详情' });

/** Opens the list of everybody who was called, and returns the dialog. */
export async function deliveries(page) {
  await tab(page, '人');
  await press(page, '(逐人送达|逐人送达 ›|.*未确认结束 ›)');
  return page.getByRole('dialog', { name: '逐人送达' });
}

/** The button that sends the person whom the desk proposes. */
export const proposal = (page, name) => detail(page).getByRole('button', { name: new RegExp(`^派\\S+ ${name}`) });
