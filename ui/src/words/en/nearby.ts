import type { zhNearby } from '../zh/nearby';

export const enNearby: Record<keyof typeof zhNearby, string> = {};
