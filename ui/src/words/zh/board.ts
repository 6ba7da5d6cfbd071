// The village's notices and answered proposals.
export const zhBoard = {
} as const;
