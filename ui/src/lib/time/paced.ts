/**
 * Returns a function that has work done after a pause, once for all calls during it. Runs never overlap, and a call during a
 * run leads to another. Unlike a delay that every call starts again, it also gets to work while the calls go on.
 */
export function paced(work: () => Promise<unknown>): (pause: number) => void {
  let next: number | undefined;
  let running = false;
  async function run(): Promise<void> {
    running = true;
    while (next !== undefined) {
      await new Promise((resolve) => setTimeout(resolve, next));
      next = undefined;
      await work().catch(() => undefined);
    }
    running = false;
  }
  return (pause) => {
    next = pause;
    if (!running) void run();
  };
}
