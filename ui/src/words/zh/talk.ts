// The conversation between a reporter and whoever has the matter in hand.
export const zhTalk = {
} as const;
