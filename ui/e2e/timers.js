// What a page shows for a few seconds can be gone before a busy machine has taken the test's next step.

/** How long a phone offers 按错了 for a step, in ms. */
export const undoFor = 5_000;

/**
 * Keeps a page's new timers of exactly so many ms from firing, until the returned function is called or the page is loaded anew.
 * Playwright's clock would stop all timers, and with them the page's outbox and frames.
 */
export async function holdTimers(page, ms) {
  const hold = await page.evaluateHandle((held) => {
    const { setTimeout } = globalThis;
    globalThis.setTimeout = (fire, after, ...args) => {
      if (after !== held) return setTimeout(fire, after, ...args);
      // The page's clearTimeout ends an interval too.
      const timer = setInterval(() => {
        if (globalThis.setTimeout !== setTimeout) return;
        clearInterval(timer);
        fire(...args);
      }, after);
      return timer;
    };
    return { release: () => void (globalThis.setTimeout = setTimeout) };
  }, ms);
  return () => hold.evaluate(({ release }) => release());
}
