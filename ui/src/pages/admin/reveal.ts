/** Scrolls a message into view when it appears: the button that caused it may be a screen away. */
export function reveal(message: HTMLElement): void {
  message.scrollIntoView({ block: 'nearest' });
}
