import type { zhCheckIn } from '../zh/checkin';

export const enCheckIn: Record<keyof typeof zhCheckIn, string> = {};
