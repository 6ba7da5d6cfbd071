import { describe, expect, it } from 'vitest';
import type { RuleEdit, RuleField, RulesForm } from '../../../lib/api/api';
import { merge } from './rulesmerge';

const fire = { section: 'categories', row: 'fire' } as const;
const formOf = (kind: RuleField['kind'], value: string): RulesForm =>
  ({ mistakes: [], rows: [{ section: 'categories', id: 'fire', fields: [{ id: 'f', kind, value }] }] }) as unknown as RulesForm;

/** The value that is left of her edit, and the clashes: a ring's number, or 0 for the whole field. */
function redo(kind: RuleField['kind'], old: string, mine: string, theirs: string, edit: RuleEdit = { do: 'set', ...fire, field: 'f', value: mine }): unknown[] {
  const { edits, clashes } = merge([edit], { old: formOf(kind, old), mine: formOf(kind, mine), now: formOf(kind, theirs) });
  return [edits[0]?.value, clashes.map((c) => c.ring ?? 0)];
}

describe('edits that another admin has overtaken', () => {
  it('keep the ticks that either has set or cleared', () => {
    expect(redo('several', 'volunteer,guard,officer', 'guard,officer,mediator', 'volunteer,officer,lawyer')).toEqual(['officer,lawyer,mediator', []]);
  });

  it('keep the ring that each has changed, and name one that both have', () => {
    expect(redo('rings', '1km,3km,county', '1.5km,3000m,county', '1km,4km,county')).toEqual(['1.5km,4km,county', []]);
    expect(redo('rings', '1km,3km', '1500m,5km', '1.5km,4km')).toEqual(['1500m,5km', [2]]);
    expect(redo('rings', '1km,3km', '2km,3km', '1km,3km,8km')).toEqual(['2km,3km', [0]]);
  });

  it('name another field only if both have changed it, differently', () => {
    expect(redo('number', '5', '6', '7')).toEqual(['6', [0]]);
    expect(redo('number', '5', '6', '5')).toEqual(['6', []]);
    expect(redo('number', '5', '7', '7')).toEqual([undefined, []]);
    expect(redo('number', '5', '5', '7')).toEqual([undefined, []]);
  });

  it('remove or move a question only if it is still there, and say when the order has changed', () => {
    const edit = (verb: string): RuleEdit => ({ do: 'set', ...fire, field: `f.${verb}`, value: 'inside' });
    expect(redo('list', 'where,inside', 'where', 'where', edit('remove'))).toEqual([undefined, []]);
    expect(redo('list', 'where,inside', 'where', 'where,inside,smell', edit('remove'))).toEqual(['inside', []]);
    expect(redo('list', 'where,what,inside', 'where,inside,what', 'what,where,inside', edit('up'))).toEqual(['inside', [0]]);
  });

  it('name the removal of a row that the other has changed', () => {
    expect(redo('number', '5', '', '7', { do: 'remove', ...fire })[1]).toEqual([0]);
    expect(redo('number', '5', '', '5', { do: 'remove', ...fire })[1]).toEqual([]);
  });
});
