/**
 * Keeps something on the screen fresh until the returned function is called: reads after `first` ms, and again `every` ms after
 * each reading has ended. `every` may depend on the result, which is undefined after a failure.
 *
 * It rests while the tab is hidden, and reads at once when the tab is shown again. So it is only for what the eye needs: whatever
 * can sound, notify or send, and whatever the connection depends on, keeps a timer of its own.
 *
 * `read` runs outside the caller's effect. An effect that should start anew must itself read the state that it depends on.
 */
export function poll<T>(read: () => T | Promise<T>, every: number | ((result: T | undefined) => number), first = 0): () => void {
  let timer = setTimeout(run, first);
  let reading = false;
  let stopped = false;

  async function run(): Promise<void> {
    if (reading || document.hidden) return;
    clearTimeout(timer);
    reading = true;
    let result: T | undefined;
    try {
      result = await read();
    } catch {
      // The screen keeps what it has until the next reading.
    }
    reading = false;
    if (!stopped) timer = setTimeout(run, typeof every === 'number' ? every : every(result));
  }

  document.addEventListener('visibilitychange', run);
  return () => {
    stopped = true;
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', run);
  };
}
