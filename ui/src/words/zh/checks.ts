export const zhChecks = {
  'checks.title': '一起核查',
  'checks.all': '全选',
  'checks.pass': '核查通过 {n} 件',
  'checks.open': '打开',
  'checks.unsatisfied': '群众不满意，请打开单独处理',
  'checks.sealed': '这件事保密，请打开单独核查',
  'checks.reopened': '重办过，请打开单独核查',
  'checks.gone': '别人已经核查，或者情况有变',
  'checks.more': '一次最多 {most} 件。还有 {n} 件，请查完这些再打开一次。',
  'checks.passed': '{n} 件核查通过。',
  'checks.refused': '{n} 件没记上，原因写在那一行。',
  'checks.pending': '{n} 件还在等站点确认。',
} as const;
