export const zhCovered = {};
