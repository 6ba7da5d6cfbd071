// Repeats an admin's edits in rules that somebody else has changed meanwhile, without undoing that change.
import type { RuleEdit, RuleField, RuleRow, RulesForm } from '../../../lib/api/api';
import { amountsOf } from './amounts';

/** Both admins have changed the same thing in different ways. The one who saves later decides. */
export interface Clash extends Pick<RuleEdit, 'section' | 'row' | 'field'> {
  title: RuleRow['title'];
  /** The field as the other admin has left it; absent: this admin removes the row. */
  theirs?: Pick<RuleField, 'label' | 'shown'>;
  /** Counted from 1; absent: the whole field. */
  ring?: number;
}

const items = (value: string): string[] => value.split(',').filter(Boolean);
const rowIn = (form: RulesForm, e: RuleEdit): RuleRow | undefined => form.rows.find((r) => r.section === e.section && r.id === e.row);
const fieldIn = (form: RulesForm, e: RuleEdit): RuleField | undefined => rowIn(form, e)?.fields.find((f) => f.id === e.field);
const values = (row: RuleRow | undefined, prefix = ''): string => JSON.stringify(row?.fields.filter((f) => f.id.startsWith(prefix)).map((f) => f.value));

/** The rings in one unit, so that 2000 m equals 2 km. */
const widths = (value: string): string[] => amountsOf(value, true).map((a) => (a.unit === 'county' ? a.unit : String(Math.round(Number(a.number) * (a.unit === 'km' ? 1000 : 1)))));

function mergeTicks(old: string[], mine: string[], theirs: string[]): string[] {
  const kept = theirs.filter((id) => mine.includes(id) || !old.includes(id));
  return [...kept, ...mine.filter((id) => !old.includes(id) && !kept.includes(id))];
}

/** Merges ring by ring; undefined: somebody has added or removed one, so that they cannot be paired. */
function mergeRings(old: string, mine: string, theirs: string): { value: string; clashing: number[] } | undefined {
  const [o, m, t] = [widths(old), widths(mine), widths(theirs)];
  if (m.length !== o.length || t.length !== o.length) return undefined;
  return {
    value: o.map((width, k) => items(m[k] === width ? theirs : mine)[k]).join(','),
    clashing: o.flatMap((width, k) => (new Set([width, m[k], t[k]]).size === 3 ? [k + 1] : [])),
  };
}

/** Takes the form that the edits began with, that form with the edits, and the one in force now. */
export function merge(edits: RuleEdit[], forms: { old: RulesForm; mine: RulesForm; now: RulesForm }): { edits: RuleEdit[]; clashes: Clash[] } {
  const clashes: Clash[] = [];
  const merged = edits.flatMap((e): RuleEdit[] => {
    const [row, old, theirs, typed] = [rowIn(forms.now, e), fieldIn(forms.old, e), fieldIn(forms.now, e), e.value ?? ''];
    if (!row) return [e];
    if (e.do === 'add') return []; // an earlier save of these edits has added it
    const clash: Clash = { section: e.section, row: e.row, field: e.field ?? '', title: row.title };
    if (e.do === 'remove' && values(row) !== values(rowIn(forms.old, e))) clashes.push(clash);
    const [, list, verb] = /^(.*)\.(remove|up)$/.exec(e.field ?? '') ?? [];
    if (list) {
      const [was, is] = [forms.old, forms.now].map((form) => fieldIn(form, { ...e, field: list }));
      if (!was || !items(was.value).includes(typed)) return [e]; // she has added it herself
      if (!is || !items(is.value).includes(typed)) return [];
      const changed = verb === 'up' ? was.value !== is.value : values(rowIn(forms.old, e), `${list}.${typed}.`) !== values(row, `${list}.${typed}.`);
      if (changed) clashes.push({ ...clash, theirs: { label: is.label, shown: is.shown } });
    }
    if (!old || !theirs || old.value === theirs.value) return [e];
    if (theirs.kind === 'several') return [{ ...e, value: mergeTicks(items(old.value), items(typed), items(theirs.value)).join(',') }];
    clash.theirs = { label: theirs.label, shown: theirs.shown };
    const rings = theirs.kind === 'rings' ? mergeRings(old.value, typed, theirs.value) : undefined;
    if (rings) {
      clashes.push(...rings.clashing.map((ring) => ({ ...clash, ring })));
      return [{ ...e, value: rings.value }];
    }
    // The station writes a value in one way, however it was typed; one that it has refused is not in the form.
    const refused = forms.mine.mistakes.some((m) => m.section === e.section && m.row === e.row && m.field === e.field);
    const mine = refused ? typed : fieldIn(forms.mine, e)?.value;
    if (mine === old.value || mine === theirs.value) return [];
    clashes.push(clash);
    return [e];
  });
  return { edits: merged, clashes };
}
