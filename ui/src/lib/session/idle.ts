import type { SessionAnswer } from '../api/api';
import { Problem, type Client } from '../api/client';

/** How often the station is asked, or told that the person is there, in ms. */
const checkEvery = 30_000;
/** The same under a county's rule. A page hides up to twice this late: the last activity waits for a check, and so does the refusal. */
const checkUnderRule = 10_000;
/** Only what a person does counts, never what the page loads by itself. */
const signs = ['pointerdown', 'pointermove', 'keydown', 'wheel'];

/**
 * Reports the person's activity, and calls onIdle while the county's rule refuses the session. The station decides, because
 * tabs share a session; if it does not answer, this tab's own time counts. Returns the function that stops it.
 */
export function watchIdleness(station: Pick<Client, 'get' | 'post'>, onIdle: () => void): () => void {
  let activeAt = Date.now();
  let toldAt = 0;
  let askedAt = 0;
  let limit = Infinity;
  let stopped = false;

  async function check(): Promise<void> {
    askedAt = Date.now();
    const active = activeAt > toldAt;
    if (active) toldAt = Date.now();
    try {
      const answer = await (active ? station.post<SessionAnswer>('/v1/session/active', {}) : station.get<SessionAnswer>('/v1/session'));
      limit = answer.idle_locks ? (answer.idle_seconds ?? Infinity) * 1000 : Infinity;
    } catch (e) {
      const refused = e instanceof Problem && e.body.code === 'locked';
      if (!stopped && (refused || Date.now() - activeAt >= limit)) onIdle();
    }
  }

  function note(): void {
    activeAt = Date.now();
    if (activeAt - toldAt >= checkEvery) void check();
  }

  const timer = setInterval(() => {
    if (limit < Infinity || Date.now() - askedAt >= checkEvery) void check();
  }, checkUnderRule);
  for (const sign of signs) window.addEventListener(sign, note, { capture: true, passive: true });
  void check();
  return () => {
    stopped = true;
    clearInterval(timer);
    for (const sign of signs) window.removeEventListener(sign, note, { capture: true });
  };
}
