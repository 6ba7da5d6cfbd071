/**
 * Registers the service worker, so that the pages open while their station is down. It needs HTTPS or loopback; elsewhere
 * the pages need their station.
 */
export function registerServiceWorker(): void {
  if (!window.isSecureContext || !('serviceWorker' in navigator)) return;
  navigator.serviceWorker.register('/sw.js').catch(() => undefined);
}
