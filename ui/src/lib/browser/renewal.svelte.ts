/**
 * Renewal detects that the station serves a newer version of a page that stays open for weeks. The request also refreshes
 * the browser's cached copy, and with it the list of stations that the page may connect to.
 */
export class Renewal {
  due = $state(false);

  /** Called after each reconnect: a new version means a restart of the station. */
  async check(): Promise<void> {
    const mine = document.querySelector('script[type=module][src]')?.getAttribute('src');
    const page = await fetch(window.location.pathname, { cache: 'no-cache', credentials: 'omit' }).then(
      (r) => (r.ok ? r.text() : ''),
      () => '',
    );
    if (mine && page) this.due = !page.includes(mine);
  }
}
