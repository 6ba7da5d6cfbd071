// The streets of a grid, and who is asked first about them.
export const zhStreets = {
  'streets.which': '在哪条街？',
  'streets.optional': '可不选',
  'streets.yours': '您街上的事',
  'streets.informant': '{street}的{role}',
  'streets.informant.named': '{street}的{role}（{names}）',
  'kind.street_found': '这件事在{street}',
  'kind.village_found': '这件事归{name}',
  'past.village_found': '确定村和网格',
  'past.street_found': '确定街巷',
  'streets.area.gone': '已删除的区域或街巷',
  'streets.lead': '点名字可以改名或删除；有边界的随边界文件更改。谁管哪里，在“人员”的“范围”里选。',
} as const;
