import { expect, it } from 'vitest';
import type { Shown } from '../../lib/api/api';
import { questionsOf } from './questions';

const at = '2027-01-01T08:00:00Z';
const asked = (over: object): string[] => questionsOf({ status: 'handling', alarm: { open: true }, ...over } as Shown, Date.parse(at)).map((q) => q.id);

it('puts a call that nobody answers before a reported find, and that before a call which has its helper', () => {
  const support = [
    { event: 'helped', by: 'zhou', at, responders: [{ step: 'en_route' }] },
    { event: 'alone', by: 'lin', at },
    { event: 'settled', by: 'gao', at, fine: at },
  ];
  expect(asked({ support, cancel_reason: 'found' })).toEqual(['alone', 'end', 'helped']);
  expect(asked({ support, held: { support: true } })[0]).toBe('held');
});

it('asks nothing about a closed incident but a request to reopen it', () => {
  expect(asked({ status: 'resolved', cancel_reason: 'found' })).toEqual([]);
  expect(asked({ status: 'judged', reopen_asked: {} })).toEqual(['reopen']);
});

it('asks about a change only once a post has had time to sign it, and about a bare answer at once', () => {
  const conclusions = [{ upon: 'e', question: 'hurt', grade: 1 }, { upon: 'e', question: 'blows' }];
  expect(asked({ conclusions, timeline: [{ event: 'e', at }] })).toEqual(['e/blows']);
  expect(asked({ conclusions, timeline: [{ event: 'e', at: '2027-01-01T07:59:50Z' }] })).toEqual(['e/hurt', 'e/blows']);
});
