import type { zhBoard } from '../zh/board';

export const enBoard: Record<keyof typeof zhBoard, string> = {
};
