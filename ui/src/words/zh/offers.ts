// Changes that a new release offers for a county's rules, and routes to departments.
export const zhOffers = {
} as const;
