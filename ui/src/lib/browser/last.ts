/** The last element. Array.at is missing in the oldest supported browsers. */
export const lastOf = <T>(list: readonly T[] | undefined): T | undefined => list?.[list.length - 1];
