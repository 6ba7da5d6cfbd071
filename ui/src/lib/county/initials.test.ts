import { expect, it } from 'vitest';
import { initials } from './initials';

it('derives initials as people type them', () => {
  const names = { 马军: 'mj', 王强: 'wq', 李静: 'lj', 赵海: 'zh', 陈亮: 'cl', 周敏: 'zm', 吴桂兰: 'wgl', 孙磊: 'sl', 高原: 'gy', 任秀英: 'rxy', 曾一: 'zy', 单雄: 'sx', 欧阳修: 'oyx', 郑爱国: 'zag', 何二: 'he', 钱多: 'qd', 冯年: 'fn', 田七: 'tq', 贾宝: 'jb', 孔庞: 'kp', 白云: 'by', 夏天: 'xt' };
  expect(Object.fromEntries(Object.keys(names).map((n) => [n, initials(n)]))).toEqual(names);
  expect(initials('P03 马')).toBe('p03m');
  expect(initials('')).toBe('');
});
