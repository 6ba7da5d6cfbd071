import type { zhWork } from '../zh/work';

export const enWork: Record<keyof typeof zhWork, string> = {
};
