// A real county, where people sign in, and a browser for the tests of a file.
import assert from 'node:assert/strict';
import { after, before, describe } from 'node:test';
import { open } from './chromium.js';
import { OwnCounty } from './own.js';

/** The first station founds the county. The tests receive an object that has the county and the browser once the before hook has run. */
export function inCounty(stations, tests) {
  describe('in a county of its own', () => {
    const here = {};
    before(async () => {
      here.county = await OwnCounty.start(stations);
      here.browser = await open(here.county.home);
    });
    after(async () => {
      await here.browser?.close();
      if (here.county) assert.equal(await here.county.stop(), 0, 'the county stops cleanly');
    });
    tests(here);
  });
}
