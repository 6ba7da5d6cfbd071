import type { zhTeam } from '../zh/team';

export const enTeam: Record<keyof typeof zhTeam, string> = {};
