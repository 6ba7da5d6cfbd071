import type { zhCovered } from '../zh/covered';

export const enCovered: Record<keyof typeof zhCovered, string> = {};
