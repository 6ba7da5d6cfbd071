export const opening = {
  'opening.failed': '网络不通，这一部分还没打开，正在重试。有危险请打 110。',
  'opening.english': 'Retry English',
  'opening.fault': '出了点问题，请再试一次。',
} as const;
