interface Drilled {
  drill?: boolean;
}

/** Sorts what is real before a drill, so that no drill hides a real alarm. */
export const realFirst = (a: Drilled, b: Drilled): number => Number(Boolean(a.drill)) - Number(Boolean(b.drill));
