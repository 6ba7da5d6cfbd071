import type { WarningTerms } from '../lib/api/api';
import { say } from './words.svelte';

/** 洪水红色预警. A drill is marked by whoever shows it. */
export const warningTitle = (terms: Pick<WarningTerms, 'hazard' | 'level'>): string =>
  say('warning.title', { hazard: say(`warning.hazard.${terms.hazard}`), level: say(`warning.level.${terms.level}`) });

/** 洪水预警, to stand beside the level's pill. */
export const warningKind = (terms: Pick<WarningTerms, 'hazard'>): string => say('warning.kind', { hazard: say(`warning.hazard.${terms.hazard}`) });
