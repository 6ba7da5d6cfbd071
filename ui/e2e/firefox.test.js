// Raise, hear and answer in Debian's Firefox. All other tests use Chromium.
import { after, before, test } from 'node:test';
import { County } from './county.js';
import { Firefox } from './firefox.js';

const firefox = new Firefox();
let county;

before(async () => {
  county = await County.start({ baseMap: false });
  await firefox.start();
});

after(async () => {
  await firefox.stop();
  await county?.stop();
});

const shows = (page, words) => page.waitFor(`document.body.innerText.includes('${words}')`);
const tones = 'Number(document.documentElement.dataset.tones)';

test('in Firefox, a resident raises an alarm, and an officer hears and answers it', { timeout: 300_000 }, async () => {
  const officer = await firefox.open(county.at('hancun-post', '/patrol?person=officer-wang'));
  await officer.press('开始值守');
  await officer.press('听到了');
  await shows(officer, '已连接');
  const before = await officer.evaluate(tones);

  const resident = await firefox.open(county.at('xinzhuang', '/report'));
  await resident.press('着火了');
  await resident.press('确认上报');
  await shows(resident, '已发出');

  await officer.waitFor(`document.querySelector('[role=alertdialog]') && ${tones} > ${before}`);
  await officer.press('我去');
  await shows(officer, '出发');
  await officer.waitFor("Boolean(document.querySelector('.leaflet-container canvas'))");
  await shows(resident, '王强');
});
