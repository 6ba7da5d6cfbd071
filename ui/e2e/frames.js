// Measures the frames a second of a desk without a GPU, without searchers and with 200 who move. It is no test: the figures
// depend on the machine. After `make build`:
//   node e2e/frames.js [searchers] [seconds for each figure]
import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import ts from 'typescript';
import { device, open } from './chromium.js';
import { County } from './county.js';
import { select } from './desk.js';
import { shot } from './shots.js';
import { until } from './until.js';

const [searchers = 200, seconds = 10] = process.argv.slice(2).map(Number);
const centre = { lon: 116.5, lat: 39.32 };
const post = 'hancun-post';
/** How often a page that moves sends its position, in ms. */
const sendEvery = 5_000;

const source = await readFile(new URL('../src/lib/geo/outline.ts', import.meta.url), 'utf8');
const { outputText } = ts.transpileModule(source, { compilerOptions: { module: ts.ModuleKind.ESNext, target: ts.ScriptTarget.ES2022 } });
const { outlineOf } = await import(`data:text/javascript,${encodeURIComponent(outputText)}`);

const around = (metres, angle) => ({ lon: centre.lon + (metres * Math.sin(angle)) / 86_020, lat: centre.lat + (metres * Math.cos(angle)) / 111_195 });

/** The k-th of 48 sectors: twelve in each of four rings. */
function sector(k) {
  const arc = (metres) => Array.from({ length: 9 }, (_, n) => around(metres, (((k % 12) + n / 8) * Math.PI) / 6));
  const inner = 50 + 300 * Math.floor(k / 12);
  return outlineOf([...arc(inner), ...arc(inner + 300).reverse()]);
}

const county = await County.start();

async function call(path, token, body) {
  const headers = { 'Content-Type': 'application/json', Prefer: 'wait=10', ...(token ? { Authorization: `Bearer ${token}` } : {}) };
  const answer = await fetch(county.at(post, path), body ? { method: 'POST', headers, body: JSON.stringify(body) } : { headers });
  if (!answer.ok) throw new Error(`${path}: ${answer.status} ${await answer.text()}`);
  return answer.json();
}
const signIn = async (person) => (await call('/v1/session', '', { person })).token;

/** Connects the k-th searcher, who walks around the place. Returns the function that stops him. */
async function walk(k, token) {
  const socket = new WebSocket(county.at(post, '/v1/live').replace('http', 'ws'), ['hive.v3']);
  await new Promise((resolve, reject) => Object.assign(socket, { onopen: resolve, onerror: reject }));
  socket.send(JSON.stringify({ type: 'hello', token, device: `searcher-${k}` }));
  const metres = 100 + ((k * 37) % 1100);
  const send = () => socket.send(JSON.stringify({ type: 'position', place: around(metres, k + Date.now() / 1000 / metres), accuracy: 12 }));
  let timer = setTimeout(() => (timer = setInterval(send, sendEvery)), (k * sendEvery) / searchers);
  send();
  return () => {
    clearInterval(timer);
    socket.close();
  };
}

/** Counts animation frames while during runs. */
async function count(page, during) {
  const counting = page.evaluate(
    (ms) =>
      new Promise((resolve) => {
        const began = performance.now();
        let [frames, last, longest] = [0, began, 0];
        requestAnimationFrame(function next() {
          const now = performance.now();
          [frames, last, longest] = [frames + 1, now, Math.max(longest, now - last)];
          if (now - began < ms) requestAnimationFrame(next);
          else resolve(`${((frames * 1000) / (now - began)).toFixed(1)} frames a second, the longest ${longest.toFixed(0)} ms`);
        });
      }),
    seconds * 1000,
  );
  let done = false;
  const [figure] = await Promise.all([counting.finally(() => (done = true)), during(() => done)]);
  return figure;
}

async function measure(page, what) {
  const box = await page.locator('.leaflet-container').first().boundingBox();
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  process.stdout.write(`${what}, idle: ${await count(page, () => undefined)}\n`);
  await page.mouse.move(x + 80, y);
  await page.mouse.down();
  const drag = async (done) => {
    for (let k = 0; !done(); k++) await page.mouse.move(x + 80 * Math.cos(k / 10), y + 80 * Math.sin(k / 10));
    await page.mouse.move(x + 80, y, { steps: 2 });
    await wait(200); // or the map would glide on
  };
  process.stdout.write(`${what}, dragged: ${await count(page, drag)}\n`);
  await page.mouse.up();
}

const stops = [];
let browser;
try {
  const [admin, desk] = [await signIn('admin-yu'), await signIn('disp-li')];
  const { incident } = await call('/v1/alerts', desk, { id: randomUUID(), category: 'abduction', place: centre, source: 'phone' });
  const act = (token, action) => call(`/v1/incidents/${incident}/events`, token, action);
  await act(desk, { kind: 'acknowledged' }); // or those who are not needed would be released
  browser = await open();
  const page = await device(browser, { viewport: { width: 1440, height: 900 } }, []);
  await county.enter(page, post, '/dispatch', 'disp-li');
  await select(page, /被人带走了/);
  await measure(page, 'no searchers');
  await page.goto('about:blank');

  await act(desk, { kind: 'sectors_drawn', outlines: Array.from({ length: 48 }, (_, k) => sector(k)) });
  await act(desk, { kind: 'led', person: 'disp-li' });
  const tokens = [];
  for (let k = 0; k < searchers; k++) {
    const { person } = await call('/v1/people', admin, { name: `志愿者${k + 1}`, home: 'xinzhuang', grants: [{ role: 'volunteer' }] });
    await until(async () => (tokens[k] = await signIn(person).catch(() => undefined)));
    await act(tokens[k], { kind: 'en_route' });
  }
  const { team } = await call(`/v1/incidents/${incident}`, desk);
  for (const [k, { id }] of team.sectors.slice(0, searchers).entries()) await act(tokens[k], { kind: 'sector_marked', sector: id, step: k % 4 ? 'taken' : 'searched' });
  for (const token of tokens.slice(0, 20)) await act(token, { kind: 'reported_back', words: '河边没有' });
  for (let k = 0; k < 5; k++) await act(desk, { kind: 'announced', words: '请往河边找' });
  for (const [k, token] of tokens.entries()) stops.push(await walk(k, token));

  await county.enter(page, post, '/dispatch', 'disp-li');
  await select(page, /被人带走了/);
  await wait(sendEvery);
  const { coming } = await call(`/v1/incidents/${incident}`, desk);
  await shot(page, 'searchers');
  await measure(page, `${coming} searchers`);
} finally {
  for (const stop of stops) stop();
  await browser?.close();
  await county.stop();
}
