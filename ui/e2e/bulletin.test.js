// In a real county whose village box has no address, a cadre posts a notice, and a resident's proposal gets its public answer.
// Phones open the post; the kiosk is the box's own.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { choose, front } from './front.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';
import { touches } from './touches.js';

const handset = { viewport: { width: 390, height: 844 } };
const water = `明天上午八点到十二点停水，请提前存水。<b>${'东三排、东四排的管道要换新，'.repeat(12)}`;
const [wording, answer] = ['小学门口车太快，建议装减速带', '本月底前在校门两侧各装一条'];

/** Where the panic button and the buttons of the first page are, and whether all of them are in sight. */
const places = (kiosk) =>
  kiosk.evaluate(() =>
    [...document.querySelectorAll('aside button, .doors button')].map((b) => {
      const { left, top, right, bottom } = b.getBoundingClientRect();
      return { top: Math.round(top), inSight: b.contains(document.elementFromPoint((left + right) / 2, bottom - 4)) };
    }),
  );

test('a notice and a proposal, on phones and at the kiosk', { timeout: 240_000 }, async (t) => {
  const county = await OwnCounty.start(['hancun-post', 'xinzhuang'], ['xinzhuang']);
  t.after(() => county.stop());
  const browser = await open(county.home);
  t.after(() => browser.close());
  const [strangers, failures] = [[], []];
  const page = async (options) => {
    const p = await device(browser, options, strangers);
    p.on('pageerror', (e) => failures.push(String(e)));
    return p;
  };
  const look = async (p, name) => {
    await shot(p, name);
    failures.push(...(await violations(p)).map((v) => `${name}: ${v}`));
  };
  const press = (p, name) => p.getByRole('button', { name }).click();

  const [kiosk, cadre, member, resident] = [await page({ viewport: { width: 1280, height: 800 } }), await page(handset), await page(handset), await page(handset)];
  await kiosk.goto(county.kiosk('xinzhuang'));
  await press(kiosk, '开始值守');
  await press(kiosk, /^听到了$/);
  await press(kiosk, '更多');
  await kiosk.getByRole('button', { name: /手机扫码上报/ }).waitFor();
  await press(kiosk, '更多');
  await front(kiosk).getByRole('button', { name: /^村里的事/ }).waitFor();
  await county.enter(cadre, 'hancun-post', '/patrol', 'cadre-tian');
  await county.enter(member, 'hancun-post', '/patrol', 'proposals-du');
  const before = await places(kiosk);

  await touches(cadre, 'Post a notice', async () => {
    await press(cadre, '发通知');
    await cadre.getByLabel(/^通知内容/).fill(water);
    await press(cadre, /^发布$/);
  });
  await cadre.getByRole('listitem').getByText(water).waitFor();
  await look(cadre, 'cadre');

  // A text that is too long is kept whole and not sent, and the mark of the last notice is gone.
  await cadre.getByText('已发送').waitFor();
  await cadre.getByLabel(/^通知内容/).fill('水'.repeat(1370));
  await press(cadre, /^发布$/);
  await cadre.getByText('请删去 1070 字').waitFor();
  assert.equal((await cadre.getByLabel(/^通知内容/).inputValue()).length, 1370);
  assert.equal(await cadre.getByText('已发送').count(), 0);
  await look(cadre, 'long');
  await cadre.getByLabel(/^通知内容/).fill('');

  const desk = await page({ viewport: { width: 1280, height: 800 } });
  await county.enter(desk, 'hancun-post', '/dispatch', 'disp-li');
  await press(desk, /^更多/);
  await desk.getByText('村务公开').click();
  const where = desk.getByLabel('贴在哪里');
  assert.equal(await where.inputValue(), '');
  assert.deepEqual(await where.locator('option').evaluateAll((all) => all.map((o) => o.value)), ['', 'xinzhuang', 'zhangyong', 'caojiawu-works', 'hancun-post', 'caojiawu-post']);
  await where.selectOption('hancun-post');
  await desk.getByText('各村看不到').waitFor();
  await desk.context().close();

  // The notice moves no button of the kiosk, however it stands and however large its type.
  const notice = kiosk.getByRole('button', { name: /^村里通知/ });
  await notice.waitFor();
  assert.deepEqual(await places(kiosk), before);
  await kiosk.getByText('本系统不代替 110').waitFor();
  await look(kiosk, 'kiosk');
  for (const [width, height] of [[1280, 800], [800, 1280]]) {
    await kiosk.setViewportSize({ width, height });
    for (const size of ['usual', 'large']) {
      await shot(kiosk, `kiosk-${width}-${size}`);
      if (!(await notice.isVisible()) || (await places(kiosk)).some((b) => !b.inSight)) failures.push(`${width} wide, ${size} type: a button is out of sight`);
      await press(kiosk, /^[大小]字$/);
    }
  }
  await kiosk.setViewportSize({ width: 1280, height: 800 });
  assert.equal(await kiosk.evaluate(() => document.querySelector('.kiosk b')), null);

  await resident.goto(county.at('hancun-post', '/report#for=xinzhuang'));
  await resident.getByRole('button', { name: /^村里通知.*停水/ }).waitFor();
  await look(resident, 'home');
  await touches(resident, 'Make a proposal', async () => {
    await choose(resident, 'proposal');
    await resident.getByText(/15 天内答复您.*不写您的名字/s).waitFor();
    await resident.getByLabel('您的建议').fill(`我是任秀英。${wording}`);
    await look(resident, 'propose');
    await press(resident, '提交建议');
  });
  await resident.getByText(/^最晚 .* 答复$/).waitFor();

  await touches(member, 'Take, answer and release a proposal', async () => {
    await press(member, /提建议/);
    await press(member, '我来办');
    await member.getByRole('radio', { name: '采纳', exact: true }).check();
    await member.getByLabel('答复', { exact: true }).fill(answer);
    assert.equal(await member.getByLabel(/^公开时/).inputValue(), `我是任秀英。${wording}`);
    await member.getByLabel(/^公开时/).fill(wording);
    await look(member, 'answer');
    assert.equal(await member.getByText(/需要支援|定时报平安|导航|未核实/).count(), 0);
    await press(member, '答复并公开');
    await member.getByRole('region', { name: /^全村都会看到/ }).getByText(wording, { exact: true }).waitFor();
    await look(member, 'preview');
    await press(member, '没有，公开');
  });
  await resident.getByRole('region', { name: '答复' }).getByText(answer).waitFor();
  await look(resident, 'receipt');
  await member.getByText('已在村务公开里登出').waitFor();
  await look(member, 'answered');

  await notice.click();
  await kiosk.getByRole('region', { name: '建议和答复' }).getByText(answer).waitFor();
  await look(kiosk, 'page');
  assert.equal(await kiosk.getByText('任秀英').count(), 0);

  await press(member, '撤下');
  await press(member, '确定撤下');
  await member.getByText('已从村务公开里撤下').waitFor();

  await press(cadre, '关闭');
  await touches(cadre, 'Withdraw a notice', async () => {
    await press(cadre, '发通知');
    await press(cadre.getByRole('region', { name: '村里通知' }), '撤下');
    await press(cadre, '确定撤下');
  });
  await kiosk.getByRole('region', { name: '村里通知' }).waitFor({ state: 'detached' });
  assert.equal(await kiosk.getByText(answer).count(), 0);
  assert.deepEqual({ strangers, failures }, { strangers: [], failures: [] });
});
