// The streets of a grid, and who is asked first about them.
export const zhStreets = {
} as const;
