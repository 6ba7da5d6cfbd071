import { describe, expect, it } from 'vitest';
import { commands, hasNamesake, isMeant, incidentsAt, pressed, read } from './commands';

const understood = (line: string): unknown => {
  const t = read(line);
  return t && [t.command.id, t.at, t.rest];
};

describe('the table of commands', () => {
  it('uses each key once', () => {
    expect(new Set(commands.map((c) => c.key)).size).toBe(commands.length);
  });

  it('recognises a key from any keyboard and input method', () => {
    expect(['d', 'D', 'Escape', 'Enter', ':', '：', '？', '/', 'x', 'Shift'].map(pressed)).toEqual(['send', 'send', 'close', 'open', 'line', 'line', 'help', 'find', undefined, undefined]);
  });
});

describe('the command line', () => {
  it('parses a letter and its argument', () => {
    expect(understood('D 马')).toEqual(['send', '', '马']);
    expect(understood('d马')).toEqual(['send', '', '马']);
    expect(understood('ｄ　马军 ')).toEqual(['send', '', '马军']);
    expect(understood('D 12 马')).toEqual(['send', '12', '马']);
    expect(understood('D 12')).toEqual(['send', '12', '']);
    expect(understood('D #1111 0612 马')).toEqual(['send', '11110612', '马']);
    expect(understood('D P03')).toEqual(['send', '', 'P03']);
    expect(understood('/0612')).toEqual(['find', '', '0612']);
    expect(understood('a')).toEqual(['take', '', '']);
    expect(understood('?')).toEqual(['help', '', '']);
  });

  it('reads a number before a name as the incident, and leaves other numbers in the text', () => {
    expect(understood('B 3 人受伤')).toEqual(['note', '', '3 人受伤']);
    expect(understood('N 2 号楼漏水')).toEqual(['new', '', '2 号楼漏水']);
  });

  it('ignores words that only start with the letter of a command', () => {
    for (const line of ['', ' ', '马军', 'abandon', 'dm', 'j', 'Q 马', '12 马', ':', '!']) expect(read(line), line).toBeUndefined();
  });

  it('finds an incident by its place in the queue or the end of its number, and all that end alike', () => {
    const order = ['a', 'b', 'c'];
    const number = (id: string): string => ({ a: '11110612', b: '22220612', c: '33330042' })[id] ?? '';
    expect(['2', '0042', '11110612', '0612', '0', '4', '9999'].map((d) => incidentsAt(d, order, number).join())).toEqual(['b', 'c', 'a', 'a,b', '', '', '']);
  });

  it('chooses among people of one name by what tells them apart', () => {
    const [officer, helper] = [{ name: '王强（民警·韩村镇派出所）', person: 'a' }, { name: '王强（志愿者·辛屯村站·尾号0321）', person: 'b' }];
    const meant = (typed: string): string => [officer, helper].filter((p) => isMeant(typed, p)).map((p) => p.person).join('');
    expect(['王强', 'wq', '王强 民警', 'wq 0321', '王强 张永'].map(meant)).toEqual(['ab', 'ab', 'a', 'b', '']);
    expect([hasNamesake(officer, [officer, helper]), hasNamesake(officer, [officer, { name: '王强生' }])]).toEqual([true, false]);
  });

  it('finds people by the start of their name, initials, id or unit', () => {
    const ma = { name: '马军', person: 'officer-ma', unit: '曹家务乡派出所' };
    expect(['马', '马军', 'm', 'MJ', 'officer-m', '曹家务', '', '军', 'jm', '韩村'].map((t) => isMeant(t, ma))).toEqual([true, true, true, true, true, true, true, false, false, false]);
  });
});
