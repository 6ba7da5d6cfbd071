// Checks that a screen is a frame: what the next minute needs is in view without scrolling, and no text is too small.
import assert from 'node:assert/strict';

/** The smallest text of each seat, in CSS pixels. */
const smallestText = { desk: 14, phone: 17, kiosk: 22 };

/** Runs in the page: why an element cannot be seen whole where it is, or ''. */
function hiddenBy(element) {
  const box = element.getBoundingClientRect();
  const holds = (r) => box.top >= r.top - 1 && box.bottom <= r.bottom + 1 && box.left >= r.left - 1 && box.right <= r.right + 1;
  if (!holds({ top: 0, left: 0, bottom: window.innerHeight, right: window.innerWidth })) return 'outside the window';
  for (let e = element; e && e !== document.body; e = e.parentElement) {
    const { overflow, position } = getComputedStyle(e);
    if (e.scrollTop > 0 && !e.matches('[role=log]')) return 'reached by scrolling';
    if (overflow !== 'visible' && !holds(e.getBoundingClientRect())) return `cut by ${e.tagName}.${e.className}`;
    if (position === 'fixed') break;
  }
  const clips = getComputedStyle(element).overflow !== 'visible';
  if (clips && (element.scrollWidth > element.clientWidth + 1 || element.scrollHeight > element.clientHeight + 1)) return 'its text is cut';
  const first = element.getClientRects()[0];
  const top = document.elementFromPoint(first.left + first.width / 2, first.top + first.height / 2);
  return element.contains(top) || top?.contains(element) ? '' : `covered by ${top?.tagName}.${top?.className}`;
}

/** Runs in the page: the drawn texts that are smaller than least. */
function textsBelow(least) {
  const found = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const [text, element] = [walker.currentNode.data.trim(), walker.currentNode.parentElement];
    if (!text || !element.checkVisibility() || element.closest('.hidden, svg')) continue;
    const size = parseFloat(getComputedStyle(element).fontSize);
    if (size < least - 0.05) found.push(`${text}: ${size} px`);
  }
  return found;
}

/** Fails unless each locator is wholly in view, the page itself does not scroll, and its text is large enough for the seat. */
export async function assertFrame(page, seat, locators) {
  for (const locator of locators) await locator.waitFor();
  const faults = await page.evaluate(textsBelow, smallestText[seat]);
  for (const locator of locators) {
    const why = await locator.evaluate(hiddenBy);
    if (why) faults.push(`${locator}: ${why}`);
  }
  const scrolls = await page.evaluate(() => document.documentElement.scrollHeight > window.innerHeight + 1 || document.documentElement.scrollWidth > window.innerWidth + 1);
  if (scrolls) faults.push('the page scrolls');
  assert.deepEqual(faults, []);
}
