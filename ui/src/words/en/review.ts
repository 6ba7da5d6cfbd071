import type { zhReview } from '../zh/review';

export const enReview: Record<keyof typeof zhReview, string> = {
};
