export const zhNearby = {};
