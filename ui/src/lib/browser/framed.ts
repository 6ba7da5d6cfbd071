/** Whether this page is a frame of the demo's first page, where nobody works. Real counties do not allow framing. */
export const framed = window.parent !== window;
