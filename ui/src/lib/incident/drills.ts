interface Drilled {
  drill?: boolean;
}

/** Sorts what is real before a drill, so that no drill hides a real alarm. */
export const realFirst = (a: Drilled, b: Drilled): number => (a.drill ? 1 : 0) - (b.drill ? 1 : 0);
