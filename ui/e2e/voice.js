// Records and plays sound, however long the machine takes between two steps.

const button = (where, name) => where.getByRole('button', { name });

/** Records a voice message of at least a second, and waits until it can be heard. */
export async function speak(form) {
  await button(form, '说一段话').click();
  await button(form, /说完了 [1-9]\d* 秒/).click();
  await button(form, '播放录音').waitFor();
}

/** Records and saves a phrase of two seconds. The page itself presses the button, which is there for eight seconds only. */
export async function recordPhrase(page) {
  await page.evaluate(() => {
    const watch = setInterval(() => {
      const stop = [...document.querySelectorAll('button')].find((b) => /说完了 [2-7] 秒/.test(b.textContent));
      if (!stop) return;
      clearInterval(watch);
      stop.click();
    }, 100);
  });
  await button(page, '说一段话').click();
  await button(page, '用这段录音').click();
}

/** Plays the first voice message and pauses it. It loops, since it lasts only a second. */
export async function hear(where) {
  await where.locator('audio').first().evaluate((audio) => (audio.loop = true));
  await button(where, '播放录音').first().click();
  await button(where, '暂停录音').click();
}
