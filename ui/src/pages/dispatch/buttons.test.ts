import { expect, it } from 'vitest';
import type { Category, Shown } from '../../lib/api/api';
import { actionButtons, stepOfOthers } from './buttons';

const fire = { alarm: true } as Category;
const incident = (over: Partial<Shown>): Shown => ({ status: 'handling', alarm: { open: true }, waves: [{}], coming: 2, wanted: 2, ...over }) as unknown as Shown;
const names = (i: Shown, c = fire, undoes = false): string[] => {
  const { near, more } = actionButtons(i, c, { rings: false, elsewhere: false, undoes });
  return [near.map((a) => a.does).join(), more.map((a) => a.does).join()];
};

it('shows only the buttons that the kind and the state need, and none that the station would refuse', () => {
  expect(names(incident({}))).toEqual(['wave,end', 'assign,edit,deliveries,supervised']);
  expect(names(incident({}), { ...fire, search: true } as unknown as Category)[0]).toBe('clue,wave,end');
  expect(names(incident({ coming: 1 }))[1]).toContain('acknowledged');
  expect(names(incident({ alarm: { open: false } }))[1]).toBe('assign,edit,appointed,feedback,level_changed,returned,supervised');
  expect(names(incident({ may: ['clue', 'note'] }))).toEqual(['', 'edit,deliveries']);
});

it('shows verification, calls and ratings after the end to those who may do them', () => {
  expect(names(incident({ status: 'resolved', may: ['verified', 'reopened'] }))[0]).toBe('verified,reopened');
  expect(names(incident({ status: 'followed_up', may: ['judged'] }))[0], 'the last verdict came by itself, and is still to be counted').toBe('rated');
  expect(names(incident({ status: 'judged', may: ['archived'] }))).toEqual(['', 'edit']);
});

it('keeps a second round out of view while the ending can be taken back', () => {
  const ended = incident({ status: 'cancelled', may: ['reopened'] });
  expect(names(ended)).toEqual(['reopened', 'edit']);
  expect(names(ended, fire, true)).toEqual(['', 'edit,reopened']);
});

it("offers no follow-up call for a device's fault, which ends with its check", () => {
  const checked: Partial<Shown> = { status: 'verified', may: ['followed_up', 'reopened'] };
  expect(names(incident({ ...checked, source: 'kiosk' }))[0]).toBe('followed_up,reopened');
  expect(names(incident({ ...checked, source: 'input_fault' }))[0]).toBe('reopened');
});

it('names the step that is due from somebody else', () => {
  const due = (over: Partial<Shown>, clock = ''): string | undefined => stepOfOthers(incident({ clocks: [{ name: clock }], ...over } as Partial<Shown>))?.kind;
  expect(due({ status: 'resolved' }, 'verify')).toBe('verified');
  expect(due({ status: 'verified' }, 'follow_up')).toBe('followed_up');
  expect(due({ status: 'followed_up' })).toBe('judged');
  expect(due({ status: 'verified', waiting: 'follow_up' }, 'follow_up'), 'it waits for this person').toBeUndefined();
  expect(due({ status: 'verified' }), 'nobody is to be called').toBeUndefined();
  expect(due({ status: 'judged' })).toBeUndefined();
});
