// The review of how facilities and services were dealt with.
export const zhReview = {
} as const;
