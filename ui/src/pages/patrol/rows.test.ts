import { describe, expect, it } from 'vitest';
import type { DueView, Person, Shown } from '../../lib/api/api';
import { onDay, plusDays } from '../../lib/time/times';
import { standingOf } from './rows';

const now = onDay(Date.parse('2026-03-02T04:00:00Z'), 15).getTime();
const who = { id: 'zhou', roles: ['grid_worker'] } as Person;
const at = (days: number, hour: number): string => onDay(plusDays(now, days), hour).toISOString();
const task = (name: DueView['task'], time: string): DueView => ({ task: name, at: time }) as DueView;
const matter = (more: object): Shown => ({ status: 'handling', alarm: { open: false }, raised_at: at(0, 14), offered: true, coming: 1, mine: { step: 'accepted' }, ...more }) as Shown;
const turns = (role: string): object => ({ mine: undefined, coming: 0, turns: [{ at: at(0, 14), roles: [role] }] });
const again = { alarm: { open: false, ended_at: at(0, 14) }, waves: [], offered: false, mine: {} };

describe('where an incident stands on the first page', () => {
  it.each<[string, object, DueView | undefined, string, string]>([
    ['her turn', turns('grid_worker'), undefined, 'untaken', '60 分钟前'],
    ['taken by somebody else', { mine: undefined }, undefined, 'village', '已有人接手'],
    ['overdue', {}, task('close', at(-1, 9)), 'today', '超了 1 天'],
    ['due today', {}, task('close', at(0, 17)), 'today', '还剩 2 小时'],
    ['agreed for today', {}, task('visit', at(0, 19)), 'today', '约了 19:00'],
    ['agreed for tomorrow', {}, task('visit', at(1, 9)), 'later', '约了 明天 09:00'],
    ['without a date', {}, undefined, 'today', '60 分钟前'],
    ['with a department', { departments: [{ department: 'power' }] }, task('close', at(3, 9)), 'waiting', '部门在办'],
    ['answered by a department', { mine: { step: 'accepted', closes: true } }, task('close', at(3, 9)), 'today', '部门已答复'],
    ['opened again', { ...again, status: 'reopened' }, undefined, 'today', '要重办，等乡镇安排'],
    ['opened again, and with somebody else', again, undefined, 'others', '正在重办，已另行安排'],
    ['an alarm that lacks people', { mine: undefined, alarm: { open: true }, wanted: 3 }, undefined, 'alarms', '还缺 2 人'],
  ])('%s', (_, more, due, group, words) => {
    expect(standingOf(matter(more), undefined, who, due, now)).toMatchObject({ group, words });
  });
});

it.each<[object, string]>([
  [{}, '村里还没人接'],
  [{ coming: 1 }, '村里正在办'],
  [{ level: 'township' }, '还没人接，等乡镇安排'],
  [{ level: 'township', coming: 1 }, '已有人在办'],
  [{ status: 'void' }, '不办了'],
])('the court reads of its request with %o: %s', (more, words) => {
  const request = matter({ ...turns('grid_worker'), level: 'village', mine: { raised: true }, ...more });
  expect(standingOf(request, undefined, { ...who, roles: ['court', 'department_desk'] }, undefined, now).words).toBe(words);
});
