import type { zhTalk } from '../zh/talk';

export const enTalk: Record<keyof typeof zhTalk, string> = {
  'group.duty': 'What the village asks of you is listed below. Nothing rings.',
  'group.none': 'Nothing to do now',
  'group.consent': 'This phone will list what the village asks of you. It does not ring. The county sees this about you:',
  'group.consent.answers': "What you take on, what you write and the outcome go into the county's record, and are kept as long as the county prescribes.",
  'group.consent.stop': 'You can end the enrolment on the phone at any time.',
  'group.install': 'One touch of the icon shows what there is to do.',
  'group.ready': 'This page lists what the village asks of you. It does not ring, so open it every day.',
};
