import type { zhOffers } from '../zh/offers';

export const enOffers: Record<keyof typeof zhOffers, string> = {
};
