// How people sign in to a real county: by links on their own phones and desks.
export const password = 'four words that differ';

export const phone = {
  viewport: { width: 390, height: 844 },
  hasTouch: true,
  isMobile: true,
  userAgent: 'Mozilla/5.0 (Linux; Android 14) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/126.0.0.0 Mobile Safari/537.36',
  permissions: ['geolocation'],
};

/** The first admin signs in by the link that hive init printed. */
export async function beFirst(page, link) {
  await page.goto(link);
  await page.getByRole('heading', { name: '设置第一位管理员' }).waitFor();
  await page.getByLabel('姓名', { exact: true }).fill('于工');
  await page.getByLabel('电话', { exact: true }).fill('13800000001');
  await setPassword(page, 'yu');
  await page.getByRole('button', { name: '添加人员' }).waitFor();
}

/** Sets a login and password from an invitation, and opens the page for that person's role. */
export async function setPassword(page, login) {
  await choosePassword(page, login);
  await page.getByRole('link', { name: '开始使用' }).click();
}

/** Sets a login and password from an invitation. */
export async function choosePassword(page, login) {
  await page.getByLabel(/^登录名/).fill(login);
  await page.getByLabel('新密码').fill(password);
  await page.getByLabel('再输一次').fill(password);
  await page.getByRole('button', { name: '保存并登录' }).click();
  await page.getByRole('link', { name: '开始使用' }).waitFor();
}

/** A phone gets its device card and skips the remaining set-up. */
export async function agree(page) {
  await page.getByRole('button', { name: '同意，登记这部手机' }).click();
  await page.getByRole('heading', { name: /^(先试试声音|放到主屏幕)$/ }).waitFor();
}

/** An admin adds a person and invites them; returns the link and the digits. */
export async function invite(admin, { name, station, role, phone: number = '' }) {
  await admin.getByRole('button', { name: '添加人员' }).click();
  const sheet = admin.getByRole('region', { name: '人员资料' });
  await sheet.getByRole('heading', { name: '新人员' }).waitFor();
  await sheet.getByLabel('姓名').fill(name);
  await sheet.getByLabel('电话', { exact: true }).fill(number);
  await sheet.getByLabel(/^\s*所属站点/).selectOption({ label: station });
  await sheet.getByRole('group').getByLabel(/^\s*角色/).first().selectOption({ label: role });
  await sheet.getByRole('button', { name: '添加', exact: true }).click();
  await sheet.getByRole('heading', { name }).waitFor();
  await sheet.getByText('已生效').waitFor();
  return inviteAgain(admin, name);
}

/** Creates another invitation for the person whose sheet is open. */
export async function inviteAgain(admin, name) {
  await admin.getByRole('button', { name: '邀请', exact: true }).click();
  const dialog = admin.getByRole('dialog', { name: `邀请 ${name}` });
  const link = await dialog.getByLabel(/^链接/).inputValue();
  const digits = await dialog.getByText(/^\d{4} \d{4}$/).textContent();
  await dialog.getByRole('button', { name: '关闭' }).click();
  return { link, digits };
}

/** Enrols a phone from its invitation, without the bell. */
export async function enrolPhone(page, link, shot) {
  await enrolUpToBell(page, link, shot);
  await page.getByRole('button', { name: '以后再说' }).click();
  await page.getByRole('link', { name: '开始使用' }).click();
  await page.getByText('已连接').waitFor();
}

/** The steps of enrolment before the bell: consent, sound, location, test alarm, answer. */
export async function enrolUpToBell(page, link, shot = async () => undefined) {
  await page.goto(link);
  await page.getByRole('button', { name: '同意，登记这部手机' }).waitFor();
  await shot('consent');
  await page.getByRole('button', { name: '同意，登记这部手机' }).click();
  await page.getByRole('button', { name: '播放提示音' }).click();
  await page.getByRole('button', { name: '听到了', exact: true }).click();
  await page.getByRole('button', { name: '允许定位' }).click();
  await page.getByRole('heading', { name: '放到主屏幕' }).waitFor();
  await shot('install');
  await page.getByRole('button', { name: /^(下一步|以后再说)$/ }).click();
  await page.getByRole('button', { name: '开始试响' }).click();
  const alarm = page.getByRole('alertdialog', { name: /试响/ });
  await alarm.waitFor();
  await shot('test-alarm');
  await alarm.getByRole('button', { name: '我去' }).click();
  await page.getByRole('heading', { name: '锁屏响铃' }).waitFor();
}
