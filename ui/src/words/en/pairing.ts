// Pairing a box by its code.
export const enPairing = {
  'pair.title': 'Pair a box',
  'pair.this': 'Pair',
  'pair.warning': 'Never type a code that a stranger reads out.',
  'pair.warning.why':
    'The box will get the alarms and telephone numbers of that village, and can raise alarms in its name. Call the cadre or installer back on a number that you know, and have them read the screen.',
  'pair.code': 'Pairing code (the 9 digits on its screen)',
  'pair.village': 'Village where it stands',
  'pair.other': 'Choose another',
  'pair.more': 'There are {n} more. Type a name to find one.',
  'pair.none': 'No village matches. Add a new one under Villages first. Posts and centres do not join by a code.',
  'pair.has': 'has a box',
  'pair.replace': 'To replace the box of a village, first have a technician retire the old one.',
  'pair.do': 'Pair as {name}',
  'pair.waiting': 'Paired as {name}. Waiting for the box to come up, usually within a minute…',
  'pair.up': '{name} is up. Ask whether its screen shows the name of that village.',
  'pair.late': 'The box of {name} has not come up yet. Ask what its screen shows: if that is still a code, pair it again.',
  'pair.next': 'Pair another',
  'pair.done': 'Done',
  'pair.prepare': 'New boxes need the county file. It is the same for all, and holds no secret.',
  'pair.download': 'Download the county file',
};
