export const zhTeam = {};
