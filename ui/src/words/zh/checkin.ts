export const zhCheckIn = {};
