export const zhCovered = {
  'covered.label': '走过的地方',
  'covered.ask': '把您走过的地方标在地图上吗？',
  'covered.means': '带队的和派出所能看到哪里有人走过。不记是谁、几点走的，报警结束就删。随时可以停，已标的留到报警结束。',
  'covered.yes': '同意标出',
  'covered.no': '不标',
  'covered.on': '绿色方块是走过的地方，屏幕亮着才标得上',
  'covered.vague': '定位不够准，现在标不上',
  'covered.stop': '停止标出',
  'covered.all': '绿色方块：有人走过，约 {area} 亩',
  'covered.all.full': '绿色方块：有人走过，约 {area} 亩。已到上限，新走的地方可能标不上',
};
