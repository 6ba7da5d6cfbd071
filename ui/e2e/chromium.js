// Starts Debian's headless Chromium; nothing is downloaded. The shell has no window of its own: the full browser builds one
// for each device, which takes more processor time than our page in it.
import { chromium } from 'playwright-core';
import { pictureOnFailure } from './shots.js';
import { patience } from './until.js';

// The microphone is a beep that nobody has to allow.
const microphone = ['--use-fake-device-for-media-stream', '--use-fake-ui-for-media-stream'];
const flags = ['--no-sandbox', '--disable-gpu', '--disable-quic', '--disable-background-networking', ...microphone];

/** The domain of a county that has one. All its names resolve to this machine. */
export const domain = 'yongqing.test';
const isHere = (url) => url.hostname === '127.0.0.1' || url.hostname.endsWith(`.${domain}`);

/**
 * Names and addresses of other machines lead nowhere. With a home directory, the browser trusts the authorities in that
 * directory's certificate store. more are further flags.
 */
export async function open(home, more = []) {
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell',
    args: [...flags, ...more, `--host-resolver-rules=MAP *.${domain} 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1`],
    ...(home ? { env: { ...process.env, HOME: home } } : {}),
  });
  pictureOnFailure(browser);
  return browser;
}

/**
 * Runs before the page's own code. The headless shell has Chromium's real autoplay policy, but counts every locator and
 * evaluate of Playwright as a user gesture, which would unlock audio without a tap. untouched reads a page without one.
 */
function silentUntilTouched() {
  let touched = false;
  window.addEventListener('pointerdown', () => (touched = true), true);
  window.AudioContext = class extends window.AudioContext {
    get state() {
      return touched ? super.state : 'suspended';
    }
  };
}

/**
 * Runs before the page's own code, and saves what a page costs while nobody touches it. Sound is mixed in large blocks instead
 * of a hundred times a second. An alarm's border does not flash, for which Chromium would work on sixty frames a second.
 */
function restWhileIdle() {
  window.AudioContext = class extends window.AudioContext {
    constructor(options) {
      super({ ...options, latencyHint: 0.1 });
    }
  };
  const still = new CSSStyleSheet();
  still.replaceSync('* { animation-play-state: paused !important }');
  document.adoptedStyleSheets = [still];
}

/**
 * Grants the wake lock to a page's context: browsers do so without asking, but the headless shell refuses it. Playwright's own
 * list of permissions would deny all others. The grant lasts as long as the session, which ends with the browser.
 */
async function mayStayAwake(page) {
  const own = await page.context().newCDPSession(page);
  const { browserContextId } = (await own.send('Target.getTargetInfo')).targetInfo;
  await own.detach();
  const session = await page.context().browser().newBrowserCDPSession();
  await session.send('Browser.setPermission', { browserContextId, permission: { name: 'screen-wake-lock' }, setting: 'granted' });
}

/**
 * A page in a browser context with its own storage. A test that cuts a page off from its station, or reads what a device
 * keeps, asks for serviceWorkers: 'allow'; the others do without the second download of every screen.
 */
export async function newPage(browser, options) {
  const context = await browser.newContext({ locale: 'zh-CN', timezoneId: 'Asia/Shanghai', serviceWorkers: 'block', ...options });
  context.setDefaultTimeout(patience);
  await context.addInitScript(restWhileIdle);
  const page = await context.newPage();
  await mayStayAwake(page);
  return page;
}

/** A new page that is mute until it is touched. Requests to any other machine are recorded in strangers. */
export async function device(browser, options, strangers) {
  const page = await newPage(browser, options);
  await page.context().addInitScript(silentUntilTouched);
  const note = (url) => {
    if (/^(https?|wss?):/.test(url) && !isHere(new URL(url))) strangers.push(url);
  };
  page.on('request', (r) => note(r.url()));
  page.on('websocket', (s) => note(s.url()));
  return page;
}

/** Returns a function that evaluates an expression in a page without a user gesture. */
export async function untouched(page) {
  const session = await page.context().newCDPSession(page);
  return async (expression) => (await session.send('Runtime.evaluate', { expression, returnByValue: true, awaitPromise: true })).result.value;
}
