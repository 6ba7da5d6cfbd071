// In a county's worst minute every screen is still a frame: what the next minute needs is in view, and no text is too small.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { fromHeader, queue, select } from './desk.js';
import { assertFrame } from './inview.js';
import { inSmallCounty, onDuty, wide } from './seats.js';
import { shot } from './shots.js';
import { description, WorstMinute } from './worst.js';

inSmallCounty((seats) => {
  let worst;

  test('the desk shows eight rows, the head of a search, its next step and its tabs', { timeout: 300_000 }, async () => {
    worst = new WorstMinute(seats.county);
    await worst.search();
    await worst.fillQueue();
    const desk = await seats.desk();
    await worst.showPeople(await seats.page({}));
    await select(desk, /疑似拐骗/);
    await desk.mouse.move(640, 360);
    await worst.untaken();
    await worst.order();
    await worst.callForSupport();

    const rows = queue(desk).getByRole('listitem');
    const detail = desk.getByRole('region', { name: '警情详情' });
    const needed = [
      ...Array.from({ length: 8 }, (_, k) => rows.nth(k)),
      rows.first().getByText('还没有民警去'),
      rows.nth(1).getByText(/林晓.*请求支援/),
      rows.filter({ hasText: '老人正要转账' }).getByText('还没签收'),
      queue(desk).getByRole('button', { name: '未办结 43' }),
      queue(desk).getByRole('button', { name: /^还有 \d+ 件，都有人在办/ }),
      queue(desk).getByRole('button', { name: '村里自己在办 22 件' }),
      desk.getByRole('button', { name: '空闲警力 1 人' }),
      detail.getByRole('heading', { name: /疑似拐骗/ }),
      detail.getByText(description).first(),
      detail.getByRole('button', { name: /^派.*陈亮/ }),
      detail.getByRole('button', { name: /^找到了/ }),
      detail.getByRole('tablist'),
    ];
    for (const viewport of [wide.viewport, { width: 1920, height: 1080 }]) {
      await desk.setViewportSize(viewport);
      await rows.nth(viewport.height > 1000 ? 12 : 7).waitFor();
      await needed[9].waitFor();
      await shot(desk, 'desk');
      await assertFrame(desk, 'desk', needed);
    }
    await desk.setViewportSize(wide.viewport);
    assert.deepEqual(await violations(desk), []);

    // A reload keeps the selection, although another alarm is waiting.
    await desk.reload();
    await onDuty(desk);
    await assertFrame(desk, 'desk', needed);

    await fromHeader(desk, 'English');
    await desk.getByText('Open 43').waitFor();
    await shot(desk, 'desk-english');
    await assertFrame(desk, 'desk', [desk.getByRole('banner').getByRole('button', { name: 'More' }), desk.getByRole('tablist')]);
    await desk.context().close();
  });
});
