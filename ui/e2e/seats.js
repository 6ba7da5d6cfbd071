// A real county of one post and one village, and a page for each seat in it. Sound follows Chromium's own autoplay policy.
import assert from 'node:assert/strict';
import { after, before, describe } from 'node:test';
import { newPage, open } from './chromium.js';
import { OwnCounty } from './own.js';
import { until } from './until.js';

export const wide = { viewport: { width: 1280, height: 720 } };
export const narrow = { viewport: { width: 390, height: 844 }, hasTouch: true };

/** Where the village's kiosk stands. */
export const xinzhuang = { lon: 116.5, lat: 39.32 };

/** Waits until a page is connected and may sound. Where the browser wants a touch for that, it gets one. */
export async function onDuty(page) {
  await page.getByText('已连接').first().waitFor();
  const begin = page.getByRole('button', { name: '开始值守' });
  if (!(await begin.isVisible())) return;
  const heard = page.getByRole('button', { name: '听到了' });
  const touched = await until(async () => {
    const late = await begin.click({ timeout: 2000 }).catch((e) => e);
    if (!late || (await heard.isVisible())) return 'yes';
    // An alarm covers the button, or the browser has allowed sound meanwhile. Otherwise the machine was busy.
    return /element is inert|intercepts pointer events/.test(late.message) || !(await begin.isVisible()) ? 'no' : undefined;
  });
  if (touched === 'yes') await heard.click();
}

class Seats {
  /** Errors that pages threw. */
  failures = [];
  county;
  browser;

  /** An empty page on a device of its own; options are those of Playwright's newContext. */
  async page(options) {
    const page = await newPage(this.browser, options);
    page.on('pageerror', (e) => this.failures.push(`${page.url()}: ${e}`));
    return page;
  }

  /** The desk of one of the shipped county's dispatchers. */
  desk(person = 'disp-li', options = {}) {
    return this.#enter('/dispatch', person, { ...wide, ...options });
  }

  /** The phone of one of the shipped county's people. With at, the device knows its position and may tell it. It uses the post, or station. */
  phone(person, { at, station, ...options } = {}) {
    const position = at && { geolocation: { longitude: at.lon, latitude: at.lat, accuracy: at.accuracy ?? 10 }, permissions: ['geolocation'] };
    return this.#enter('/patrol', person, { ...narrow, ...position, ...options }, station);
  }

  async kiosk(options = {}) {
    const page = await this.page({ ...wide, ...options });
    await page.goto(this.county.kiosk('xinzhuang'));
    return page;
  }

  async #enter(path, person, options, station = 'hancun-post') {
    const page = await this.page(options);
    await this.county.enter(page, station, path, person);
    await onDuty(page);
    return page;
  }
}

/**
 * The tests receive the seats, which can be taken once the before hook has run. county.as(person) calls the API, where
 * POST /v1/alerts raises an incident. more names further boxes. People of all other stations belong to the post.
 */
export function inSmallCounty(tests, more = []) {
  describe('in a small real county', () => {
    const seats = new Seats();
    before(async () => {
      seats.county = await OwnCounty.start(['hancun-post', 'xinzhuang', ...more]);
      seats.browser = await open(seats.county.home, ['--autoplay-policy=document-user-activation-required']);
    });
    after(async () => {
      await seats.browser?.close();
      if (seats.county) assert.equal(await seats.county.stop(), 0, 'the county stops cleanly');
      assert.deepEqual(seats.failures, [], 'no page failed');
    });
    tests(seats);
  });
}
