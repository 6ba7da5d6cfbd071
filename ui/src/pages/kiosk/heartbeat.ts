import { Client, Problem } from '../../lib/api/client';
import { framed } from '../../lib/browser/framed';

/** How often the kiosk tells its station that it is open, in ms. */
const heartbeatEvery = 20_000;

/**
 * Tells the station that served this page, now and until the returned function is called, that its kiosk is open. That station
 * alone is told, also while the page talks to another one.
 */
export function startHeartbeat(audible: boolean): () => void {
  if (framed || !['127.0.0.1', 'localhost', '[::1]'].includes(location.hostname)) return () => undefined;
  const own = new Client(
    () => '',
    () => '',
  );
  const beat = (): void => {
    own.post('/v1/kiosk/heartbeat', { audible }).catch((e: unknown) => {
      if (e instanceof Problem && e.status === 403) stop(); // this is not the kiosk's address
    });
  };
  const timer = setInterval(beat, heartbeatEvery);
  const stop = (): void => clearInterval(timer);
  beat();
  return stop;
}
