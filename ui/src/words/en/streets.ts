import type { zhStreets } from '../zh/streets';

export const enStreets: Record<keyof typeof zhStreets, string> = {
};
