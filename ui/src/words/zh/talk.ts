// The conversation between a reporter and whoever has the matter in hand.
export const zhTalk = {
  'group.duty': '村里请您办的事列在下面，不响铃',
  'group.none': '现在没有要办的事',
  'group.consent': '村里请您办的事会列在这部手机上，不响铃。县里能看到您的这些情况：',
  'group.consent.answers': '您接下的事、写的话和办理结果记入县记录，按县里规定的年限保存。',
  'group.consent.stop': '随时可以在手机上结束登记。',
  'group.install': '一点图标就能看到要办的事。',
  'group.ready': '村里请您办的事会列在本页，不响铃。请每天打开看看。',
} as const;
