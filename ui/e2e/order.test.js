// The shelter is flooded in the middle of the night. The desk corrects it in its own voice, and a real SIP telephone hears that.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { inSmallCounty, wide } from './seats.js';
import { shot } from './shots.js';
import { hum, startTelephone } from './telephone.js';
import { until } from './until.js';

// Each thing that a call can say is a tone of its own, in Hz.
const [school, hill, bridge] = [500, 900, 1100];
const phrases = { warning_changed: 300, warning_red: 700, warning_keys: 1300 };

const button = (within, name) => within.getByRole('button', { name, exact: typeof name === 'string' });
const recorder = (desk) => desk.getByRole('region', { name: /^照着念一遍/ });
const choose = (desk, buffer) => recorder(desk).locator('input[type=file]').setInputFiles({ name: 'order.wav', mimeType: 'audio/wav', buffer });

async function review(desk, advice) {
  await desk.getByLabel('要村里做什么').fill(advice);
  await button(desk, '下一步').click();
  await recorder(desk).getByText(advice).waitFor();
}

async function correct(desk, advice) {
  await button(desk, /^更新或解除/).click();
  await button(desk, /^更新.*预警$/).click();
  await review(desk, advice);
}

inSmallCounty((seats) => {
  test('a telephone hears the corrected order, after the words that it has changed', { timeout: 300_000 }, async (t) => {
    const { county } = seats;
    const telephone = await startTelephone('13900001002');
    t.after(telephone.stop);
    await county.configure('hancun-post', telephone.settings);
    const admin = await county.as();
    await admin.post('/v1/people', { name: '郭长顺', home: 'zhangyong', grants: [{ role: 'village_cadre' }], phone: '13900001002' });
    const desk = await seats.desk('township-qi');
    const roll = desk.getByRole('main', { name: '叫应名单' });

    // The line has no phrases, so she also says what the keys mean.
    await button(desk.getByRole('banner'), /^更多/).click();
    await button(desk, '转发预警').click();
    await desk.getByRole('checkbox', { name: /^张永村/ }).check();
    await desk.getByLabel('灾害种类').selectOption('flood');
    await desk.getByRole('radio', { name: '红色' }).check();
    await desk.getByLabel('发布单位').fill('县防汛抗旱指挥部');
    await desk.getByRole('checkbox', { name: /^要转移/ }).check();
    await review(desk, '全村转移到小学。');
    await recorder(desk).getByText(/收到请按1/).waitFor();
    for (const [file, why] of [[hum(school, 31), /超过了 30 秒/], [hum(0, 2), /没有声音/], [Buffer.from('no sound'), /读不出来/]]) {
      await choose(desk, file);
      await recorder(desk).getByText(why).waitFor();
    }
    await choose(desk, hum(school, 2));
    await recorder(desk).getByText('录音已上传').waitFor();
    await shot(desk, 'recorded');
    assert.deepEqual(await violations(desk), []);
    await button(desk, '发出预警').click();
    await until(async () => (await telephone.calls())[0]?.length);
    assert.deepEqual(await telephone.calls(), [[school]]);
    await telephone.press('1');
    await roll.getByRole('heading', { name: /都叫应了/ }).waitFor();
    await button(roll, /^播放录音/).waitFor();
    await shot(desk, 'roll');

    const history = await seats.page(wide);
    await county.enter(history, 'hancun-post', '/history', 'admin-yu');
    const ids = (await admin.get('/v1/phrases')).warnings.map((p) => p.id);
    for (const [word, hertz] of Object.entries(phrases)) {
      const upload = async ([path, bytes, authorization]) => (await fetch(path, { method: 'POST', body: new Uint8Array(bytes), headers: { authorization, 'Content-Type': 'audio/wav', Prefer: 'wait=10' } })).ok;
      assert.ok(await history.evaluate(upload, [`/v1/phrases/${ids.find((id) => id.includes(`-${word}__`))}`, [...hum(hertz, 1)], `Bearer ${admin.token}`]));
    }

    // New words take away the warning's recording, and one that she has just made.
    await correct(desk, '小学进水了，改去村委会。');
    await recorder(desk).getByText(/^预警有更新/).waitFor();
    await recorder(desk).getByText('原来的录音不再用').waitFor();
    await button(recorder(desk), '说一段话').click();
    await button(recorder(desk), /^说完了/).waitFor();
    assert.ok(await button(desk, '发出更新').isDisabled(), 'a slip does not send the order without what she is saying');
    await button(recorder(desk), /^说完了 2 秒/).click();
    await recorder(desk).getByText('录音已上传').waitFor();
    assert.equal(await recorder(desk).getByText(/收到请按1/).count(), 0);
    await button(desk, '返回修改').click();
    await review(desk, '小学进水了，改去后山。');
    await recorder(desk).getByRole('alert').getByText('原来的录音不再用').waitFor();
    await choose(desk, hum(hill, 2));
    await recorder(desk).getByText('录音已上传').waitFor();
    await button(desk, '发出更新').click();
    await until(async () => (await telephone.calls())[1]?.includes(phrases.warning_keys));
    assert.deepEqual((await telephone.calls())[1].slice(0, 4), [phrases.warning_changed, phrases.warning_red, hill, phrases.warning_keys]);
    await telephone.press('1');
    await roll.getByRole('heading', { name: /都叫应了/ }).waitFor();

    // An order does not wait for an upload that hangs. She adds its recording afterwards.
    await desk.route('**/v1/media', () => undefined, { times: 1 });
    await correct(desk, '去后山，不要过桥。');
    await choose(desk, hum(bridge, 3));
    await recorder(desk).getByText('现在发出，就不带这段录音').waitFor();
    await button(desk, '发出更新').click();
    await roll.getByText(/^没有录音/).waitFor();
    await correct(desk, '去后山，不要过桥。');
    await choose(desk, hum(bridge, 3));
    await recorder(desk).getByText('录音已上传').waitFor();
    await button(desk, '发出更新').click();
    await button(roll, /^播放录音 3 秒/).waitFor();

    await button(history, '查找').first().click();
    await button(history, '按编号删除').click();
    await history.getByLabel('或者只删除一条预警的全部录音').selectOption({ index: 1 });
    await history.getByLabel('删除理由').fill('录音里说了人名');
    await shot(history, 'erase');
    await button(history.getByRole('dialog'), '删除').click();
    await history.getByText('已下令删除').waitFor();
    await roll.getByText(/^没有录音/).waitFor();
  });
});
