import { expect, it } from 'vitest';
import type { Category, Conversation, Shown } from '../../lib/api/api';
import { markRead, unattended, unread, visitTimes } from '../../lib/talk/conversation.svelte';
import { visitWords } from '../../words/conversation';
import { headlineOf } from './headline';

const at = (time: string): string => new Date(`2026-03-${time}:00+08:00`).toISOString();
const now = Date.parse(at('02T14:00'));
const dispute = { id: 'dispute', alarm: false, codes: [{ id: 'agreed', name: { zh: '调解成功', en: '' } }] } as Category;
const zhou = { name: '周敏', role: 'grid_worker' };
const shown = (over: object): Shown => ({ id: 'a', alarm: { open: false }, status: 'handling', ...over }) as Shown;
const said = (over: object, when = now): string[] => {
  const { title, more } = headlineOf(shown(over), undefined, dispute, false, when);
  return [title, more];
};
const visit = [{ report: 'a', visit: at('02T19:00'), messages: [{ from: zhou, visit: at('02T19:00') }] }];

it('says who has a small matter, and when she comes until that day is over', () => {
  expect(said({ progress: { with: [zhou] } })).toEqual(['周敏接了', '正在办理']);
  expect(said({ progress: { with: [{ role: 'informant' }], mediator_asked: true } })).toEqual(['信息员接了', '已请调解员来帮忙']);
  expect(said({ progress: { with: [zhou] }, conversations: visit })).toEqual([expect.stringMatching(/^约定时间：今天.*19:00$/), '周敏接了 · 不方便请留言']);
  expect(said({ progress: { with: [zhou] }, conversations: visit }, Date.parse(at('03T08:00')))[0]).toBe('周敏接了');
  expect(said({ departments: [{ department: 'department_desk', leads: true, step: 'accepted', due: at('03T15:30') }] })).toEqual(['归口部门办理中', '最晚应在明天答复']);
});

it('gives a deadline its time only on its day', () => {
  const due = (time: string): string | undefined => said({ departments: [{ department: 'department_desk', leads: true, step: 'accepted', due: at(time) }] })[1];
  expect([due('06T03:09'), due('02T17:09')]).toEqual(['最晚应在3月6日答复', '最晚应在今天下午5:09答复']);
});

it('does not fall back to "registered" when the township gets it or it is reopened', () => {
  expect(said({ progress: { township: true } })).toEqual(['已转到乡镇办理', '']);
  expect(said({ status: 'reopened', progress: { reopened: true } })).toEqual(['正在重办', '']);
  expect(said({ progress: { reopened: true, with: [zhou] } })).toEqual(['周敏接了', '正在重办']);
  expect(said({ status: 'resolved', progress: { outcome: 'agreed', written: true } })).toEqual(['办完了：调解成功', '已签书面协议']);
});

it('says the same after a merge, and how it came out', () => {
  const merged = (goes_on: object): object => ({ status: 'merged', mine: { merged_into: 'b' }, goes_on });
  expect(said(merged({ status: 'handling', progress: { with: [zhou] } }))[0]).toBe('周敏接了');
  expect(said(merged({ status: 'resolved', progress: { outcome: 'agreed' } }))[0]).toBe('办完了：调解成功');
  expect(said({ status: 'resolved', progress: { outcome: 'typed at the desk' } })[0]).toBe('办完了，感谢您的耐心');
});

it("offers the next usual times for a visit by the county's clock", () => {
  const offered = (when: string): string[] => visitTimes(Date.parse(at(when))).map((t) => visitWords(t, Date.parse(at(when))));
  expect(offered('02T14:00')).toEqual(['今天下午三点', '今晚七点', '明早九点', '明天下午三点']);
  expect(offered('02T18:50').slice(0, 3)).toEqual(['明早九点', '明天下午三点', '明晚七点']);
});

it('counts unread messages for each reader, and for the desk only while nobody attends to them', () => {
  const conversation = { report: 'a', messages: [{ from: zhou }, {}, {}] } as Conversation;
  const i = shown({ conversations: [conversation] });
  expect([unread(i, undefined), unread(i, 'zhou'), unattended(i, 'li'), unattended({ ...i, coming: 1 }, 'li')]).toEqual([1, 2, 2, 0]);
  markRead(conversation, 'zhou');
  expect([unread(i, undefined), unread(i, 'zhou'), unread(i, 'li')]).toEqual([1, 0, 2]);
});
