// Where a kiosk would have a category's button under rules that are not saved yet. The kiosk's own functions decide.
import type { Category, RuleEdit, RuleRow } from '../../../lib/api/api';
import { behind, type Door, frontOf } from '../../kiosk/doors';

const doors: Door[] = ['missing', 'violence', 'urgent', 'village'];

/** Returns the door before the button, or 'front' for the first page; undefined: it has no button. */
export function doorOf(id: string, rows: RuleRow[], inForce: Category[], edits: RuleEdit[]): Door | 'front' | undefined {
  // What the form does not show is as in the rules in force, or as in the category that was copied.
  const known = new Map(inForce.map((c) => [c.id, c]));
  for (const e of edits) {
    const model = known.get(e.from ?? '');
    if (model) known.set(e.row, model);
  }
  const all = rows.flatMap((r): Category[] => {
    const rest = r.section === 'categories' && known.get(r.id);
    const value = (field: string): string => r.fields.find((f) => f.id === field)?.value ?? '';
    return rest ? [{ ...rest, id: r.id, grade: Number(value('grade')) as Category['grade'], order: Number(value('order')), alarm: value('rings') !== '' }] : [];
  });
  if (Object.values(frontOf(all)).some((buttons) => buttons.some((b) => b.to.at !== 'choices' && b.id === id))) return 'front';
  return doors.find((door) => behind(door, all).some((c) => c.id === id));
}
