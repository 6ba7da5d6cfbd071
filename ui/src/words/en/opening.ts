export const opening = {
  'opening.failed': 'No connection: this part has not opened yet. Trying again. In danger, call 110.',
  'opening.english': 'Retry English',
  'opening.fault': 'Something went wrong. Please try again.',
};
