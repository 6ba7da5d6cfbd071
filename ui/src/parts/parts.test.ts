import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { createRawSnippet } from 'svelte';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import Dialog from './Dialog.svelte';
import GradeMark from './GradeMark.svelte';
import HoldButton from './HoldButton.svelte';

const words = (text: string) => createRawSnippet(() => ({ render: () => `<span>${text}</span>` }));

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

describe('hold button', () => {
  function held(): { done: ReturnType<typeof vi.fn>; button: HTMLElement } {
    const done = vi.fn();
    render(HoldButton, { done, children: words('hold me') });
    return { done, button: screen.getByRole('button', { name: 'hold me' }) };
  }

  it('triggers once after 1.5 s', async () => {
    const { done, button } = held();
    await fireEvent.pointerDown(button, { button: 0 });
    vi.advanceTimersByTime(1499);
    expect(done).not.toHaveBeenCalled();
    vi.advanceTimersByTime(5000);
    expect(done).toHaveBeenCalledOnce();
  });

  it.each(['pointerUp', 'pointerCancel'] as const)('does not trigger after an early %s', async (way) => {
    const { done, button } = held();
    await fireEvent.pointerDown(button, { button: 0, pointerId: 1 });
    vi.advanceTimersByTime(1000);
    await fireEvent[way](button, { pointerId: 1 });
    vi.advanceTimersByTime(5000);
    expect(done).not.toHaveBeenCalled();
  });

  // A new alarm may cover the button or take the focus, and somebody else may touch the screen.
  it('keeps counting while it is held, whatever else happens', async () => {
    const { done, button } = held();
    await fireEvent.pointerDown(button, { button: 0, pointerId: 1 });
    await fireEvent.pointerLeave(button, { pointerId: 1 });
    await fireEvent.blur(button);
    await fireEvent.pointerUp(document.body, { pointerId: 2 });
    vi.advanceTimersByTime(1500);
    expect(done).toHaveBeenCalledOnce();
  });

  it('works by keyboard, and key repeat does not restart it', async () => {
    const { done, button } = held();
    await fireEvent.keyDown(button, { key: 'Enter' });
    vi.advanceTimersByTime(1000);
    await fireEvent.keyDown(button, { key: 'Enter', repeat: true });
    vi.advanceTimersByTime(500);
    expect(done).toHaveBeenCalledOnce();
  });
});

describe('dialog', () => {
  it('is named by its title, takes the focus, and closes on Escape', async () => {
    const close = vi.fn();
    render(Dialog, { title: 'Assign whom?', close, children: words('inside') });
    const box = screen.getByRole('dialog', { name: 'Assign whom?' });
    expect(box.contains(document.activeElement)).toBe(true);
    await fireEvent.keyDown(box, { key: 'Escape' });
    expect(close).toHaveBeenCalledOnce();
  });
});

describe('grade mark', () => {
  it.each([1, 2, 3, 4] as const)('shows grade %d by shape and name, not by colour alone', (grade) => {
    render(GradeMark, { grade });
    const mark = screen.getByRole('img');
    expect(mark.getAttribute('aria-label')).toMatch(/[一二三四]级/);
    expect(mark.textContent?.trim()).toBe('!二三'.charAt(grade - 1));
  });
});
