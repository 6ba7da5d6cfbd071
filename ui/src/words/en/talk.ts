import type { zhTalk } from '../zh/talk';

export const enTalk: Record<keyof typeof zhTalk, string> = {
};
