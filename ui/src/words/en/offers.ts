import type { zhOffers } from '../zh/offers';

export const enOffers: Record<keyof typeof zhOffers, string> = {
  'offers.title': 'Changes on offer',
  'offers.open': 'Changes on offer ({n})',
  'offers.about': 'Your county does not use these yet. Taking one only puts it among your edits: it takes effect once you review and save. What your county has changed itself stays.',
  'offers.hint': 'This release offers changes that your county does not use yet.',
  'offers.hint.open': 'Have a look',
  'offers.take': 'Take it',
  'offers.decline': 'Not needed',
  'offers.taken': 'Among your edits. It takes effect once you review and save.',
  'offers.declining': 'Once you save, it is not offered again.',
  'offers.back': 'Take back',
  'offers.declined': 'Declined earlier ({n})',
  'rules.group.refers': 'Straight to a department',
  'rules.group.refers.about': 'These go to a department once they are reported, without waiting for the village or a desk, and its outcome closes them. If several rows fit, the upper one counts.',
  'routes.which': 'Which incidents',
  'routes.department': 'Which department',
  'routes.add': 'Add this row',
  'routes.remove': 'Remove: {what} {department}',
  'routes.no.department': 'There is no department yet. Add one under Departments first.',
};
