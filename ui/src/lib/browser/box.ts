/**
 * Whether the package hive-kiosk has opened this page. Its browser plays sound without a gesture, and opens no dialog for
 * files or printing.
 */
export const onBox = new URLSearchParams(window.location.search).has('box');

/**
 * Keeps the browser's own shortcuts, menu and zoom from whoever stands at a box. Even those that its policy forbids open a
 * dialog, which would lock the panic button until somebody closes it.
 */
export function withholdShortcuts(): void {
  window.addEventListener('keydown', (e) => {
    if (e.ctrlKey || e.altKey || e.metaKey || /^(F\d|Browser)/.test(e.key) || (e.shiftKey && e.key === 'Escape')) e.preventDefault();
  });
  window.addEventListener('wheel', (e) => e.ctrlKey && e.preventDefault(), { passive: false });
  window.addEventListener('contextmenu', (e) => e.preventDefault());
}
