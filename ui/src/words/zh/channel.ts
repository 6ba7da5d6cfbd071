export const zhChannel = {};
