import type { zhStreets } from '../zh/streets';

export const enStreets: Record<keyof typeof zhStreets, string> = {
  'streets.which': 'Which street?',
  'streets.optional': 'optional',
  'streets.yours': 'In your street',
  'streets.informant': '{role} of {street}',
  'streets.informant.named': '{role} of {street} ({names})',
  'kind.street_found': 'It is in {street}',
  'kind.village_found': 'It belongs to {name}',
  'past.village_found': 'Village or grid found',
  'past.street_found': 'Street found',
  'streets.area.gone': 'An area or street that was removed',
  'streets.lead': 'Choose a name to rename or remove it; one with a border changes with its file. Give it to somebody under People, as the area of a role.',
};
