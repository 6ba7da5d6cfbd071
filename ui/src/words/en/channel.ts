import type { zhChannel } from '../zh/channel';

export const enChannel: Record<keyof typeof zhChannel, string> = {};
