// The form that passes a warning on, in a county of 400 villages.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { inSmallCounty, onDuty } from './seats.js';
import { shot } from './shots.js';

const townships = [...'青白红黄金银铁石松柏杨柳桃杏梨枣荷梅兰竹'].map((c) => `${c}河镇`);
const families = [...'赵钱孙李周吴郑王冯陈褚卫蒋沈韩杨朱秦尤许'];
const [usual, largeText] = [{ width: 1280, height: 720 }, { width: 853, height: 480 }];

const button = (within, name) => within.getByRole('button', { name, exact: typeof name === 'string' });

async function importVillages(county, admin) {
  const rows = townships.flatMap((township, t) => families.map((family, v) => `${township[0]}${family}庄村,${township},${116.1 + v * 0.012},${39.6 + t * 0.01}`));
  async function send(step, confirm) {
    const body = new FormData();
    body.set('file', new Blob([['村名,乡镇,经度,纬度', ...rows].join('\n')]), 'villages.csv');
    body.set('choices', JSON.stringify({ datum: 'wgs84', confirm }));
    const answer = await fetch(`http://127.0.0.1:${county.base}/v1/lists/stations${step}`, { method: 'POST', headers: { Authorization: `Bearer ${admin.token}` }, body });
    const text = await answer.text();
    assert.ok(answer.ok, text);
    return text;
  }
  await send('', JSON.parse(await send('/check')).confirm);
}

async function look(page, name) {
  for (const viewport of [largeText, usual]) {
    await page.setViewportSize(viewport);
    await shot(page, name);
    assert.ok(await page.getByRole('dialog').evaluate((box) => box.scrollWidth <= box.clientWidth), `${name} fits its dialog`);
  }
  assert.deepEqual(await violations(page), []);
}

/** Fills in a red order to move for the villages that a search finds. */
async function fillIn(desk, villages, advice) {
  await button(desk.getByRole('banner'), /^更多/).click();
  await button(desk, '转发预警').click();
  const form = desk.getByRole('dialog');
  await form.getByRole('searchbox').fill(villages);
  await form.getByRole('checkbox', { name: /^找到的/ }).check();
  await form.getByLabel('灾害种类').selectOption({ label: '冰雹' });
  await form.getByRole('radio', { name: '红色' }).check();
  await form.getByLabel('发布单位').fill('县气象局');
  await form.getByLabel('要村里做什么').fill(advice);
  return form;
}

inSmallCounty((seats) => {
  test('a desk updates a like warning in place of doubling it, and takes a village out', { timeout: 600_000 }, async () => {
    const { county } = seats;
    const [admin, qi] = [await county.as(), await county.as('township-qi')];
    await importVillages(county, admin);
    const desk = await seats.desk('disp-li');
    const { villages } = await qi.get('/v1/warnings/villages');
    const now = Math.floor(Date.now() / 1000);
    const terms = { hazard: 'hail', level: 'orange', issuer: '县防指', advice: '到村小学', move: true, until: now + 7200, issued: now - 3600 };
    await qi.post('/v1/warnings', { terms: { ...terms, villages: villages.filter((v) => v.township !== '竹河镇').map((v) => v.id) } });

    const form = await fillIn(desk, '青河 竹赵', '改到中学，先背赵桂兰 990101194001010023，值班电话 0316-6650002');
    await form.getByLabel(/^先叫/).fill('竹赵 青许');
    await form.getByLabel('发布时间').fill(new Date((now + 8 * 3600 - 600) * 1000).toISOString().slice(0, 16));
    await button(form, '下一步').click();
    const isDutyNumber = form.getByRole('checkbox', { name: /^0316-6650002 是值班电话/ });
    assert.ok(await isDutyNumber.evaluate((box) => box === document.activeElement), 'the form asks before a telephone number');
    await isDutyNumber.check();
    await button(form, '下一步').click();
    await form.getByText('请去掉里面的身份证号').waitFor();
    await look(desk, 'fields');
    await form.getByLabel('要村里做什么').fill('改到中学');
    await button(form, '下一步').click();
    await form.getByText(/已有一条冰雹橙色预警.*要转移：到村小学/).waitFor();
    await form.getByText('20 个已在其中').waitFor();
    assert.ok(await button(form, '发出预警').isEnabled(), 'a second one can still be sent');
    await look(desk, 'like');

    // What she typed and chose stays, and so does the order to move.
    await button(form, '改为更新那一条').click();
    assert.ok(await form.getByRole('checkbox', { name: /^要转移/ }).isChecked());
    await look(desk, 'instead');
    await form.getByRole('searchbox').fill('白钱');
    await form.getByRole('checkbox', { name: '白钱庄村' }).uncheck();
    await button(form, '下一步').click();
    await form.getByText('先叫的村有 2 个').waitFor();
    assert.match(await form.locator('.review').innerText(), /^撤下这 1 个村.*白钱庄村\n/);
    await look(desk, 'removed');
    await button(form, '发出更新').click();
    const roll = desk.getByRole('main', { name: '叫应名单' });
    await roll.getByText(/^发布时间/).waitFor();
    await shot(desk, 'roll');
    const { warnings } = await qi.get('/v1/warnings');
    assert.deepEqual(warnings.map(({ terms: t }) => [t.level, t.advice, t.move, t.issued]), [['red', '改到中学', true, Math.floor(now / 60) * 60 - 600]]);
    const warned = (await qi.get(`/v1/warnings/${warnings[0].id}/roll`)).rows.map((r) => r.village.name);
    assert.deepEqual(['白钱庄村', '白赵庄村', '竹赵庄村'].map((name) => warned.includes(name)), [false, true, true]);

    await button(roll, /^更新或解除/).click();
    await button(roll, /^更新或/).last().click();
    const all = form.getByRole('checkbox', { name: /^全部/ });
    await all.check();
    await all.uncheck();
    await button(form, '下一步').click();
    await form.getByText('请改为解除这条预警').waitFor();
    await desk.keyboard.press('Escape');

    // A township's desk is told who can update the county's warning.
    await admin.post(`/v1/people/${(await county.as('disp-li')).id}`, { grants: [{ role: 'dispatcher', area: '韩村镇' }] });
    await desk.reload();
    await onDuty(desk);
    await fillIn(desk, '辛屯', '到村委会');
    await button(form, '下一步').click();
    await form.getByText('要由县中心来更新').waitFor();
    await form.getByRole('group').filter({ hasText: '1 个已在其中' }).getByText(/辛屯村/).waitFor();
    assert.equal(await button(form, '改为更新那一条').count(), 0);
    await look(desk, 'others');
  });
});
