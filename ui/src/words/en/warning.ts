import type { zhWarning } from '../zh/warning';

export const enWarning: Record<keyof typeof zhWarning, string> = {
  'warning.title': '{hazard} warning: {level}',
  'warning.kind': '{hazard} warning',
  'warning.hazard.flood': 'Flood',
  'warning.hazard.flash_flood': 'Flash flood',
  'warning.hazard.rainstorm': 'Rainstorm',
  'warning.hazard.landslide': 'Landslide',
  'warning.hazard.typhoon': 'Typhoon',
  'warning.hazard.gale': 'Gale',
  'warning.hazard.snow': 'Snowstorm',
  'warning.hazard.cold': 'Cold wave',
  'warning.hazard.heat': 'Heat',
  'warning.hazard.forest_fire': 'Forest fire',
  'warning.hazard.other': 'Hazard',
  'warning.level.blue': 'Blue',
  'warning.level.yellow': 'Yellow',
  'warning.level.orange': 'Orange',
  'warning.level.red': 'Red',
};
