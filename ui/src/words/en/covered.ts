import type { zhCovered } from '../zh/covered';

export const enCovered: Record<keyof typeof zhCovered, string> = {
  'covered.label': 'Ground walked',
  'covered.ask': 'Mark where you walk on the map?',
  'covered.means':
    'The leader and the police see where somebody has walked. No name or time is kept, and it is deleted when the alarm ends. You can stop at any time; what is marked stays until the end.',
  'covered.yes': 'Yes, mark it',
  'covered.no': 'No',
  'covered.on': 'Green squares show ground walked. Keep the screen on to mark it.',
  'covered.vague': 'Your position is not exact enough to mark ground now.',
  'covered.stop': 'Stop marking',
  'covered.all': 'Green squares: somebody has walked here, about {area} ha',
  'covered.all.full': 'Green squares: somebody has walked here, about {area} ha. The limit is reached; new ground may be missing.',
};
