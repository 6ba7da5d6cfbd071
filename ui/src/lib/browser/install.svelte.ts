/** The event of browsers that can install a page on the home screen. */
interface Offer extends Event {
  prompt(): Promise<void>;
  userChoice: Promise<{ outcome: 'accepted' | 'dismissed' }>;
}

/**
 * Install offers to put the page on the phone's home screen, where the browser supports that. The event fires once,
 * early, and only on pages with a manifest.
 */
export class Install {
  #offer = $state.raw<Offer>();
  done = $state(false);

  constructor(manifest: boolean) {
    if (manifest && !document.querySelector('link[rel=manifest]')) {
      const link = document.createElement('link');
      [link.rel, link.href] = ['manifest', '/manifest.json'];
      document.head.append(link);
    }
    window.addEventListener('beforeinstallprompt', (e) => {
      e.preventDefault();
      this.#offer = e as Offer;
    });
    window.addEventListener('appinstalled', () => (this.done = true));
  }

  get offered(): boolean {
    return Boolean(this.#offer) && !this.done;
  }

  async install(): Promise<void> {
    await this.#offer?.prompt();
    const choice = await this.#offer?.userChoice;
    this.done = choice?.outcome === 'accepted';
    this.#offer = undefined; // the event can be used once
  }
}
