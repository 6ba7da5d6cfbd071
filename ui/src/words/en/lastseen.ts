import type { zhLastSeen } from '../zh/lastseen';

export const enLastSeen: Record<keyof typeof zhLastSeen, string> = {};
