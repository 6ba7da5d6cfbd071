/**
 * What can keep an alarm from a page on duty. refused: the browser holds no wake lock now. screen: it has none. tab: it may
 * freeze the page in the background. switch: an iPhone's silent switch mutes the page.
 */
export type Risk = 'refused' | 'screen' | 'tab' | 'switch';

/** The events that browsers count as a gesture. Not pointerup: a bar that vanishes then would move the target of the click. */
const gestures = ['click', 'keydown'];

/** Calls back at each gesture and whenever the page becomes visible, until the returned function is called. */
export function whenAttended(call: () => void): () => void {
  const ifVisible = (): void => {
    if (document.visibilityState === 'visible') call();
  };
  for (const type of gestures) window.addEventListener(type, ifVisible);
  document.addEventListener('visibilitychange', ifVisible);
  return () => {
    for (const type of gestures) window.removeEventListener(type, ifVisible);
    document.removeEventListener('visibilitychange', ifVisible);
  };
}

/** Awake keeps a page on duty running: a locked phone and a frozen tab receive no alarm. */
class Awake {
  #screen = $state<Risk>();
  #tab = $state<Risk>();
  #switch = $state<Risk>();

  /** The protections that are missing now; none while the page is off duty. */
  get risks(): Risk[] {
    return [this.#screen, this.#tab, this.#switch].filter((r) => r !== undefined);
  }

  /** Holds the locks until the returned function is called. apple: the device is an iPhone or iPad. */
  hold(apple: boolean): () => void {
    const releases = [this.#holdScreen(), this.#holdTab()];
    if (apple && !('audioSession' in navigator)) this.#switch = 'switch';
    return () => {
      for (const release of releases) release();
      this.#screen = this.#tab = this.#switch = undefined;
    };
  }

  /**
   * The browser releases the wake lock whenever the page is hidden, and WebKit grants it only after a gesture. A lock that was
   * refused or taken away is requested again at those two moments only, so that a refusal cannot loop.
   */
  #holdScreen(): () => void {
    if (!('wakeLock' in navigator)) {
      this.#screen = 'screen';
      return () => undefined;
    }
    let lock: WakeLockSentinel | undefined;
    let [asking, over] = [false, false];
    const held = (): boolean => lock?.released === false;
    const judge = (): void => {
      if (!over && !asking && document.visibilityState === 'visible') this.#screen = held() ? undefined : 'refused';
    };
    const ask = async (): Promise<void> => {
      if (asking || held()) return;
      asking = true;
      lock = await navigator.wakeLock.request('screen').catch(() => undefined);
      asking = false;
      lock?.addEventListener('release', judge);
      if (over) void lock?.release();
      judge();
    };
    void ask();
    const stop = whenAttended(() => void ask());
    return () => {
      over = true;
      stop();
      void lock?.release();
    };
  }

  /** Chromium does not freeze a tab that holds a Web Lock. It is shared, because a tab that waits for a lock holds none. */
  #holdTab(): () => void {
    if (!('locks' in navigator)) {
      this.#tab = 'tab';
      return () => undefined;
    }
    let release = (): void => undefined;
    const duty = new Promise<void>((resolve) => (release = resolve));
    navigator.locks.request('hive.duty', { mode: 'shared' }, () => duty).catch(() => (this.#tab = 'tab'));
    return release;
  }
}

export const awake = new Awake();
