/**
 * The keyCode with which old versions of Safari report the key that ended a composition, when isComposing is already
 * false.
 */
const processed = 229;

/**
 * Hides keys that belong to an input method from the page: Escape dismisses its suggestions and Enter picks one, and
 * neither may close a dialog or submit a form.
 */
export function leaveInputMethods(): void {
  const aside = (e: KeyboardEvent): void => {
    if (e.isComposing || e.keyCode === processed) e.stopImmediatePropagation();
  };
  for (const type of ['keydown', 'keyup'] as const) window.addEventListener(type, aside, true);
}
