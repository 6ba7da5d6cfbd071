import { expect, it } from 'vitest';
import type { Category, Shown } from '../../lib/api/api';
import { actionButtons, stepOfOthers } from './buttons';

const missing = { alarm: true, codes: [{ id: 'found_safe', name: { zh: '', en: '' } }] } as unknown as Category;
const incident = (over: Partial<Shown>): Shown => ({ status: 'handling', alarm: { open: true }, waves: [{}], ...over }) as unknown as Shown;
const names = (i: Shown, rings = false): string[] => {
  const { near, more } = actionButtons(i, missing, rings, false);
  return [near.map((a) => a.does).join(), more.map((a) => a.does).join()];
};

it('shows the buttons of a search first, and none that the station would refuse', () => {
  expect(names(incident({}))[0]).toBe('clue,wave,found');
  expect(names(incident({ may: ['clue', 'note'] }))).toEqual(['clue,note', 'particulars']);
  expect(names(incident({ status: 'reported' }))).toEqual(['clue,wave,found', expect.stringMatching(/^take,assign,edit,/)]);
});

it('shows verification, calls and ratings after the end to those who may do them', () => {
  expect(names(incident({ status: 'resolved', may: ['verified', 'reopened'] }))[0]).toBe('verified,reopened');
  expect(names(incident({ status: 'resolved', may: ['reopened'] }))[0]).toBe('reopened');
  expect(names(incident({ status: 'followed_up', may: ['rated', 'judged'] }))[0]).toBe('rated,judged');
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
