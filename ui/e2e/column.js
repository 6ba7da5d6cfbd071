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

/** Opens 改 at 情况, 最后看到, 类别、地点, 回电号码 or 问答, and returns the dialog. */
export async function edit(page, what) {
  await press(page, '改');
  const dialog = page.getByRole('dialog', { name: /^改：/ });
  await dialog.getByRole('tab', { name: what }).click();
  return dialog;
}

/** Opens 详情 and returns the dialog. */
export async function particulars(page) {
  await press(page, '详情');
  return page.getByRole('dialog', { name: /^详情：/ });
}

/** Opens the list of everybody who was called, and returns the dialog. */
export async function deliveries(page) {
  await (await tab(page, '人')).getByRole('button', { name: /(正在呼叫|没应答|没叫通|未确认解除|逐人送达) ›$/ }).click();
  return page.getByRole('dialog', { name: '逐人送达' });
}

/** The button that sends the person whom the desk proposes. */
export const proposal = (page, name) => detail(page).getByRole('button', { name: new RegExp(`^派\\S+ ${name}`) });
