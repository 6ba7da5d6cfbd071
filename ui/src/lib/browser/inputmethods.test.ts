import { afterEach, describe, expect, it } from 'vitest';
import { leaveInputMethods } from './inputmethods';

afterEach(() => document.body.replaceChildren());

describe('a key event during composition', () => {
  it('reaches no screen; later ones do', () => {
    leaveInputMethods();
    const field = document.body.appendChild(document.createElement('input'));
    const seen: string[] = [];
    document.body.addEventListener('keydown', (e) => seen.push(e.key));
    const press = (key: string, more: KeyboardEventInit = {}): boolean => field.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, ...more }));
    press('Escape', { isComposing: true });
    press('Enter', { isComposing: true });
    press('Enter', { keyCode: 229 });
    expect(seen).toEqual([]);
    press('Escape');
    expect(seen).toEqual(['Escape']);
  });
});
