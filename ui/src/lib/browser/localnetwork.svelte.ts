// Chrome lets a page from a public address connect to a private one only with the person's permission. A phone's page comes
// from a post, and in the village's Wi-Fi its box has a private address. The browser asks at the first such connection, and
// a page has no other way to make it ask.

/** How long a connection may wait for the person's answer, in ms. The live link gives up long before. */
const answerWithin = 60_000;

/** Whether that permission can be what keeps this page from a station. A page may always reach its own station, and needs a network that can be the village's. */
export function mayBlock(base: string): boolean {
  const { onLine, connection } = navigator as Navigator & { connection?: { type?: string } };
  const isPrivate = /^(10|192\.168|172\.(1[6-9]|2\d|3[01]))(\.\d+)+$/.test(window.location.hostname);
  return base !== window.location.origin && !isPrivate && onLine && connection?.type !== 'cellular';
}

/** LocalNetwork is the state of that permission. */
export class LocalNetwork {
  /** Undefined in browsers that have no such permission. */
  state = $state<PermissionState>();
  asking = $state(false);
  /** What the last attempt showed; empty before the first. */
  tried = $state<'' | 'reached' | 'unreached'>('');
  #status: PermissionStatus | undefined;

  /** Follows the permission until the returned function is called; granted is called when it is given. */
  watch(granted: () => void = () => undefined): () => void {
    let stopped = false;
    const follow = (status: PermissionStatus): void => {
      if (stopped) return;
      this.#status = status;
      this.state = status.state;
      status.onchange = () => {
        this.state = status.state;
        if (status.state === 'granted') granted();
      };
    };
    // Other browsers reject the name, and old ones have no navigator.permissions.
    void navigator.permissions?.query({ name: 'local-network' as PermissionName }).then(follow, () => undefined);
    return () => {
      stopped = true;
      if (this.#status) this.#status.onchange = null;
    };
  }

  /** Connects to a station, so that the browser asks if it has to. It takes a websocket: a request to the page's own origin passes unasked. */
  async ask(base: string): Promise<boolean> {
    this.asking = true;
    const socket = new WebSocket(`${base.replace(/^http/, 'ws')}/v1/live`);
    const late = setTimeout(() => socket.close(), answerWithin);
    const reached = await new Promise<boolean>((resolve) => {
      socket.onopen = () => resolve(true);
      socket.onclose = () => resolve(false);
    });
    clearTimeout(late);
    socket.close();
    this.asking = false;
    this.tried = reached ? 'reached' : 'unreached';
    return reached;
  }
}
